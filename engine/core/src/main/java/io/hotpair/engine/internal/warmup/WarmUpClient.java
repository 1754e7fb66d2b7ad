package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.state.AnswerChannel;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The warm-up's only client. It repeatedly offers the same operation to every node that is
 * answering.
 */
final class WarmUpClient {
  private static final long SESSION = 1;
  private static final int WINDOW = 128;
  private static final int ORDER_BYTES = 64;

  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[ORDER_BYTES]);
  private final long[] delivered;
  private long offered;
  private long answered;
  private boolean isOpen;

  WarmUpClient(int nodes) {
    delivered = new long[nodes];
  }

  /** Queues {@code count} more operations. */
  void offer(int count) {
    offered += count;
  }

  boolean isAnswered() {
    return isOpen && answered == offered;
  }

  /** Retransmits all unanswered operations, as a real client does after a timeout. */
  void retransmit() {
    Arrays.fill(delivered, answered);
  }

  /**
   * Offers a node the operations that the node has not received yet. Stops at the first back
   * pressure.
   */
  void sendTo(int nodeId, Node node) {
    if (node.sharedRole().isAnswering()) {
      node.intake().poll(limit -> offerPending(nodeId, node, limit), WINDOW);
    }
  }

  private int offerPending(int nodeId, Node node, int limit) {
    if (!isOpen) {
      node.ingress().sessions().onSessionOpen(SESSION, 1, "aeron:ipc");
      return 1;
    }
    long from = delivered[nodeId];
    long end = Math.min(offered, answered + limit);
    while (delivered[nodeId] < end
        && node.ingress()
            .operations()
            .onOffer(
                ClientPath.DIRECT,
                SESSION,
                delivered[nodeId] + 1,
                operation,
                0,
                operation.capacity())) {
      delivered[nodeId]++;
    }
    return (int) (delivered[nodeId] - from);
  }

  /** Returns a channel on which a node can answer this client. */
  AnswerChannel channel() {
    return new AnswerChannel() {
      @Override
      public Result send(
          Status status,
          long sessionId,
          long clientSequence,
          long sequence,
          DirectBuffer buffer,
          int offset,
          int answerLength) {
        if (sessionId == SESSION) { // the others are a subscriber's
          isOpen = true;
          answered = Math.max(answered, clientSequence);
        }
        return Result.SENT;
      }

      @Override
      public void close() {
        // There is nothing to close.
      }
    };
  }
}
