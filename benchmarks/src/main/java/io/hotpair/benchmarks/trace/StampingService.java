package io.hotpair.benchmarks.trace;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageObserver.Stage;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Wraps a service, and records timestamps as operations pass the node's stages and are applied. The
 * wrapped service's state and answers are unchanged.
 */
final class StampingService implements ReplicatedService, StageObserver {
  private static final int UNACKED = 1 << 12;

  private final ReplicatedService service;
  private final Stamps stamps;
  private final long[] numbers = new long[UNACKED];
  private final long[] sequences = new long[UNACKED];
  private int head;
  private int tail;

  StampingService(ReplicatedService service, Stamps stamps) {
    this.service = service;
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
    int length = service.onOperation(operation, answer);
    stamps.stamp(Point.APPLIED, operation.clientSequence());
    return length;
  }

  @Override
  public String name() {
    return service.name();
  }

  @Override
  public int rulesVersion() {
    return service.rulesVersion();
  }

  @Override
  public void onRulesVersion(int version) {
    service.onRulesVersion(version);
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    return service.onFailedOperation(operation, failure, answer);
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return service.onQuery(query, offset, length, answer);
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return service.onQuery(sessionId, query, offset, length, answer);
  }

  @Override
  public void onStart(ServiceContext context) {
    service.onStart(context);
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    service.onTimer(correlationId, timestampNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    service.onSessionOpen(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    service.onSessionClose(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    service.onSessionClose(sessionId, timestampNs, reason);
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    service.onSessionNamed(sessionId, name, timestampNs);
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    service.onSkipped(event);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    service.onHistoryLoss(loss);
  }

  @Override
  public void onHistoryLossSkipped(HistoryLoss loss) {
    service.onHistoryLossSkipped(loss);
  }

  @Override
  public long digest() {
    return service.digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    service.writeSnapshot(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    service.readSnapshot(input);
  }

  @Override
  public void onInstanceDiscarded() {
    service.onInstanceDiscarded();
  }
}
