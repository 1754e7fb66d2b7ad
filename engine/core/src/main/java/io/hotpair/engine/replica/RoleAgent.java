package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.protocol.View;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Calls the application's {@link RoleListener} on a separate thread, so that a slow listener delays
 * no operations.
 */
final class RoleAgent implements Agent {
  private static final long PROGRESS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final RoleListener listener;

  private final LongSupplier applied;
  private final LongSupplier heldByPrimary;
  private final FailureLatch failure;
  private final EventLog log;
  private final NanoClock clock;

  /** Unbounded, because view changes are rare. */
  private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

  private NodeRole told = NodeRole.RECOVERING;
  private long toldApplied = -1;
  private long nextProgressNs;
  private boolean isDivergenceTold;

  private record Change(NodeRole role, View view) {}

  RoleAgent(
      RoleListener listener,
      LongSupplier applied,
      LongSupplier heldByPrimary,
      FailureLatch failure,
      EventLog log,
      NanoClock clock) {
    this.listener = listener;
    this.applied = applied;
    this.heldByPrimary = heldByPrimary;
    this.failure = failure;
    this.log = log;
    this.clock = clock;
  }

  /**
   * Queues a newly installed view. The sequencing thread calls this method, so it must not block.
   */
  void onView(NodeRole role, View view) {
    changes.add(new Change(role, view));
  }

  @Override
  public int doWork() {
    tellChanges();
    if (told == NodeRole.CATCHING_UP) {
      tellProgress();
    }
    failure.check();
    return 0;
  }

  /** Reports that the replica has no role any more, because it has failed or is closing. */
  @Override
  public void onClose() {
    tellChanges();
    tellRole(new Change(NodeRole.RECOVERING, View.NONE));
  }

  private void tellChanges() {
    for (Change change = changes.poll(); change != null; change = changes.poll()) {
      tellRole(change);
      tellView(change);
    }
    long divergedAt = failure.divergedAt();
    if (divergedAt > 0 && !isDivergenceTold) {
      isDivergenceTold = true;
      tell(() -> listener.onDiverged(divergedAt));
    }
  }

  private void tellRole(Change change) {
    if (change.role() == told) {
      return;
    }
    boolean wasMember = told == NodeRole.HOT || told == NodeRole.PRIMARY;
    told = change.role();
    toldApplied = -1;
    nextProgressNs = clock.nanoTime();
    if (wasMember && told == NodeRole.CATCHING_UP) {
      tell(() -> listener.onDropped(change.view()));
    }
    tell(() -> listener.onRoleChange(change.role().told(), change.view()));
  }

  private void tellView(Change change) {
    tell(() -> listener.onViewChange(change.role().told(), change.view()));
  }

  private void tellProgress() {
    long done = applied.getAsLong();
    long of = heldByPrimary.getAsLong();
    long nowNs = clock.nanoTime();
    if (of > 0 && done != toldApplied && nowNs - nextProgressNs >= 0) {
      toldApplied = done;
      nextProgressNs = nowNs + PROGRESS_INTERVAL_NS;
      tell(() -> listener.onCatchingUp(done, Math.max(done, of)));
    }
  }

  /**
   * Calls the listener. An exception from the application raises a notice and does not stop the
   * replica.
   */
  private void tell(Runnable call) {
    try {
      call.run();
    } catch (Throwable e) {
      log.event("roleListenerFailed", "error", e.toString());
      new IsolatedFaults(log)
          .onCallbackFailed(
              "RoleListener", "The node keeps serving, and the call is not repeated.", e);
    }
    Thread.interrupted(); // a flag that the listener left set would end this thread
  }

  @Override
  public String roleName() {
    return "hotpair-roles";
  }
}
