package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Delays duplicate answers, because a client needs each answer from only one node.
 *
 * <p>The view designates one member to answer first. Any other member delays its answers if the
 * client reports that another node's answers arrive first. After the delay, the member sends only
 * the answers that the client has not acknowledged. If the member becomes the first to answer, it
 * sends all delayed answers immediately.
 *
 * <p>Client acknowledgements are hints, and are not part of the replicated state. Without them, a
 * client simply gets two answers. All methods except {@link #onAnswered} run on the apply thread.
 */
final class DelayedAnswers {
  private static final int ANSWERED = 1;
  private static final int CLIENT_SEQUENCE = Long.BYTES;
  private static final int IS_OWN = 2 * Long.BYTES;
  private static final int LENGTH = IS_OWN + Byte.BYTES;

  private final Long2ObjectHashMap<SessionEgress> egresses;
  private final SharedRole sharedRole;
  private final NanoClock clock;
  private final long afterNs;
  private final Queue<SessionEgress> waiting = new ArrayDeque<>();
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
  private final MessageHandler handler = this::onAnswered;
  private final OneToOneRingBuffer acks;
  private final Limit ackBytes;

  DelayedAnswers(
      Long2ObjectHashMap<SessionEgress> egresses,
      SharedRole sharedRole,
      NanoClock clock,
      long afterNs,
      Limit ackBytes) {
    this.egresses = egresses;
    this.sharedRole = sharedRole;
    this.clock = clock;
    this.afterNs = afterNs;
    this.ackBytes = ackBytes;
    int length = ackBytes.intValue() + RingBufferDescriptor.TRAILER_LENGTH;
    acks =
        new OneToOneRingBuffer(
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES)));
  }

  /**
   * Handles a client's acknowledgement of all answers up to {@code clientSequence}. Call this on
   * the sequencing thread.
   *
   * @param isOwn whether this node's copy of the latest answer arrived first.
   */
  void onAnswered(long sessionId, long clientSequence, boolean isOwn) {
    message.putLong(0, sessionId);
    message.putLong(CLIENT_SEQUENCE, clientSequence);
    message.putByte(IS_OWN, (byte) (isOwn ? 1 : 0));
    if (!acks.write(ANSWERED, message, 0, LENGTH)) {
      ackBytes.onReached(); // an acknowledgement is only a hint
    }
  }

  private void onAnswered(int type, MutableDirectBuffer buffer, int index, int length) {
    SessionEgress egress = egresses.get(buffer.getLong(index));
    if (egress != null) {
      boolean isOwn = buffer.getByte(index + IS_OWN) != 0;
      egress.onAnswered(buffer.getLong(index + CLIENT_SEQUENCE), isOwn);
    }
  }

  /**
   * Returns whether this node should delay its answers to a client, because another node's answers
   * reach that client first.
   */
  boolean shouldDelay(SessionEgress egress) {
    return afterNs > 0 && egress.prefersOtherNode() && !sharedRole.isFirstToAnswer();
  }

  /**
   * Delays an answer, so that it can be skipped if the client acknowledges another node's copy in
   * time.
   */
  void delay(SessionEgress egress, long clientSequence) {
    if (egress.delay(clientSequence)) {
      waiting.add(egress);
      egress.waitUntil(clock.nanoTime() + afterNs);
    }
  }

  /** Sends the answers whose delay has expired. */
  void poll(long nowNs) {
    acks.read(handler);
    if (!waiting.isEmpty()) {
      boolean isFirst = sharedRole.isFirstToAnswer();
      while (!waiting.isEmpty() && (isFirst || waiting.peek().isTimeUp(nowNs))) {
        SessionEgress egress = waiting.remove();
        if (egress.sendDelayed(isFirst)) {
          waiting.add(egress);
          egress.waitUntil(nowNs + afterNs);
        }
      }
    }
  }

  /** Discards all delayed answers after a snapshot has replaced the sessions. */
  void clear() {
    waiting.clear();
  }
}
