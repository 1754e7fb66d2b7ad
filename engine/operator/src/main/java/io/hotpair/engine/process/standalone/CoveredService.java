package io.hotpair.engine.process.standalone;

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

/** Passes each call on to a service, and records which callbacks were reached. */
record CoveredService(ReplicatedService service, CallbackCoverage coverage)
    implements ReplicatedService {
  @Override
  public String name() {
    return service.name();
  }

  @Override
  public int rulesVersion() {
    return service.rulesVersion();
  }

  @Override
  public long digest() {
    return service.digest();
  }

  @Override
  public void onStart(ServiceContext context) {
    service.onStart(context);
  }

  @Override
  public void onRulesVersion(int version) {
    coverage.reach("onRulesVersion");
    service.onRulesVersion(version);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    coverage.reach("onOperation");
    return service.onOperation(operation, answer);
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    coverage.reach("onFailedOperation");
    return service.onFailedOperation(operation, failure, answer);
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    coverage.reach("onQuery");
    return service.onQuery(sessionId, query, offset, length, answer);
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    coverage.reach("onTimer");
    service.onTimer(correlationId, timestampNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    coverage.reach("onSessionOpen");
    service.onSessionOpen(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    coverage.reach("onSessionClose");
    service.onSessionClose(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    coverage.reach("onSessionClose");
    service.onSessionClose(sessionId, timestampNs, reason);
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    coverage.reach("onSessionNamed");
    service.onSessionNamed(sessionId, name, timestampNs);
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    coverage.reach("onSkipped");
    service.onSkipped(event);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    coverage.reach("onHistoryLoss");
    service.onHistoryLoss(loss);
  }

  @Override
  public void onHistoryLossSkipped(HistoryLoss loss) {
    coverage.reach("onHistoryLossSkipped");
    service.onHistoryLossSkipped(loss);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    coverage.reach("writeSnapshot");
    service.writeSnapshot(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    coverage.reach("readSnapshot");
    service.readSnapshot(input);
  }
}
