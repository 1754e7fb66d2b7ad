package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Violation;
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
 * Runs a user's service (the guest) alongside the simulator's service. The guest's answers, outputs
 * and digests are combined into one hash, which must be equal on all nodes.
 */
public final class CombinedService implements ReplicatedService {

  private final ReplicatedService own;
  private final Guest guest;
  private final Observer observer;

  /** Whether a snapshot's file is being read or written, whose failures are not the guest's. */
  private boolean isInStorage;

  /** Checks the user's service on one node. */
  public interface Observer {
    String node();

    void onApplied(long sequence, GuestResult result);

    /** Ends the run. A node would survive a failed snapshot, and hide the exception. */
    void onSnapshotFailed(Violation violation);
  }

  public CombinedService(ReplicatedService own, UserService supply, Observer observer) {
    this.own = own;
    this.observer = observer;
    guest = new Guest(supply);
  }

  /** Returns the simulator's service. */
  public ReplicatedService own() {
    return own;
  }

  @Override
  public int rulesVersion() {
    return own.rulesVersion();
  }

  @Override
  public void onRulesVersion(int version) {
    own.onRulesVersion(version);
  }

  @Override
  public void onStart(ServiceContext context) {
    own.onStart(context);
    guest.start(context);
  }

  @Override
  public int onOperation(Operation carrier, MutableDirectBuffer into) {
    int length = own.onOperation(carrier, into);
    guest.onOperation(carrier);
    observer.onApplied(carrier.sequence(), guest.result(observer.node()));
    return length;
  }

  @Override
  public int onFailedOperation(
      Operation carrier, RuntimeException failure, MutableDirectBuffer into) {
    return own.onFailedOperation(carrier, failure, into);
  }

  @Override
  public String name() {
    return own.name();
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer into) {
    return own.onQuery(sessionId, query, offset, length, into);
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    if (correlationId != Guest.TIMER_ID) {
      own.onTimer(correlationId, timestampNs);
    } else {
      guest.onTimer(timestampNs);
    }
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    own.onSessionOpen(sessionId, timestampNs);
    guest.onSessionOpen(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    own.onSessionClose(sessionId, timestampNs);
    guest.onSessionClose(sessionId, timestampNs, CloseReason.CLIENT);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    own.onSessionClose(sessionId, timestampNs, reason);
    guest.onSessionClose(sessionId, timestampNs, reason);
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    own.onSessionNamed(sessionId, name, timestampNs);
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    own.onSkipped(event);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    own.onHistoryLoss(loss);
    guest.onHistoryLoss(loss);
  }

  @Override
  public long digest() {
    return Mix.of(own.digest(), guest.hash());
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    own.writeSnapshot(output);
    SnapshotOutput watched =
        (buffer, offset, length) -> {
          boolean hasFailed = isInStorage; // a service may write again as it closes a stream
          isInStorage = true;
          output.frame(buffer, offset, length);
          isInStorage = hasFailed;
        };
    reportFailure("writeSnapshot", () -> guest.writeSnapshot(watched));
  }

  @Override
  public void readSnapshot(SnapshotInput snapshot) {
    own.readSnapshot(snapshot);
    SnapshotInput watched =
        handler -> {
          isInStorage = true;
          boolean hasFrame =
              snapshot.poll((buffer, offset, length) -> {
                isInStorage = false;
                handler.frame(buffer, offset, length);
                isInStorage = true;
              });
          isInStorage = false;
          return hasFrame;
        };
    reportFailure("readSnapshot", () -> guest.readSnapshot(watched));
  }

  private void reportFailure(String callback, Runnable call) {
    isInStorage = false;
    try {
      call.run();
    } catch (RuntimeException | AssertionError e) {
      if (!isInStorage) {
        observer.onSnapshotFailed(Guest.failure(callback, e));
      }
      throw e;
    }
  }

  @Override
  public void onInstanceDiscarded() {
    guest.discard();
  }
}
