package io.hotpair.engine.process.standalone;

import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.ForwardingService;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Passes each call on to a service, and records which callbacks were reached. */
final class CoveredService extends ForwardingService {
  private final CallbackCoverage coverage;

  CoveredService(ReplicatedService service, CallbackCoverage coverage) {
    super(service);
    this.coverage = coverage;
  }

  @Override
  public void onRulesVersion(int version) {
    coverage.reach("onRulesVersion");
    super.onRulesVersion(version);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    coverage.reach("onOperation");
    return super.onOperation(operation, answer);
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    coverage.reach("onFailedOperation");
    return super.onFailedOperation(operation, failure, answer);
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    coverage.reach("onQuery");
    return super.onQuery(sessionId, query, offset, length, answer);
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    coverage.reach("onTimer");
    super.onTimer(correlationId, timestampNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    coverage.reach("onSessionOpen");
    super.onSessionOpen(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    coverage.reach("onSessionClose");
    super.onSessionClose(sessionId, timestampNs, reason);
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    coverage.reach("onSessionNamed");
    super.onSessionNamed(sessionId, name, timestampNs);
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    coverage.reach("onSkipped");
    super.onSkipped(event);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    coverage.reach("onHistoryLoss");
    super.onHistoryLoss(loss);
  }

  @Override
  public void onHistoryLossSkipped(HistoryLoss loss) {
    coverage.reach("onHistoryLossSkipped");
    super.onHistoryLossSkipped(loss);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    coverage.reach("writeSnapshot");
    super.writeSnapshot(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    coverage.reach("readSnapshot");
    super.readSnapshot(input);
  }
}
