package io.hotpair.benchmarks.trace;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageObserver.Stage;
import io.hotpair.engine.service.ForwardingService;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import org.agrona.MutableDirectBuffer;

/**
 * Wraps a service, and records timestamps as operations pass the node's stages and are applied. The
 * wrapped service's state and answers are unchanged.
 */
final class StampingService extends ForwardingService implements StageObserver {
  private static final int UNACKED = 1 << 12;

  private final Stamps stamps;
  private final long[] numbers = new long[UNACKED];
  private final long[] sequences = new long[UNACKED];
  private int head;
  private int tail;

  StampingService(ReplicatedService service, Stamps stamps) {
    super(service);
    this.stamps = stamps;
  }

  @Override
  public void on(Stage stage, long sessionId, long clientSequence, long sequence) {
    if (stage == Stage.ACKED) {
      onAcked(sequence);
    } else if (SessionIds.isRemote(sessionId) && Stamps.isSampled(clientSequence)) {
      stamps.stamp(point(stage), clientSequence);
      if (stage == Stage.RECEIVED && tail - head < UNACKED) {
        numbers[tail & UNACKED - 1] = clientSequence;
        sequences[tail & UNACKED - 1] = sequence;
        tail++;
      }
    }
  }

  private void onAcked(long held) {
    while (head != tail && sequences[head & UNACKED - 1] <= held) {
      stamps.stamp(Point.ACKED, numbers[head & UNACKED - 1]);
      head++;
    }
  }

  private static Point point(Stage stage) {
    return switch (stage) {
      case INGRESS -> Point.INGRESS;
      case SEQUENCED -> Point.SEQUENCED;
      case RECEIVED -> Point.RECEIVED;
      case JOURNALED -> Point.JOURNALED;
      case SENT -> Point.SENT;
      case ACKED -> Point.ACKED;
      case COMMITTED -> Point.COMMITTED;
      case ANSWERED -> Point.ANSWERED;
    };
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    int length = super.onOperation(operation, answer);
    stamps.stamp(Point.APPLIED, operation.clientSequence());
    return length;
  }
}
