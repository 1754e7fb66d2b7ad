package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.duty.FailureLatch;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.threads.Pulse;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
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

  final Pulse pulse = new Pulse();

  private final RoleListener listener;

  private final LongSupplier applied;
  private final LongSupplier heldByPrimary;
  private final FailureLatch failure;
  private final EventLog log;
  private final NanoClock clock;

  /**
   * The view changes that the listener has not received yet. The queue can be unbounded, because
   * view changes are rare.
   */
  private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

  private NodeRole reported = NodeRole.RECOVERING;
  private long reportedApplied = -1;
  private long nextProgressNs;
  private boolean isDivergenceReported;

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
    reportChanges();
    if (reported == NodeRole.CATCHING_UP) {
      reportProgress();
    }
    failure.check();
    return 0;
  }

  /** Reports that the replica has no role any more, because it has failed or is closing. */
  @Override
  public void onClose() {
    reportChanges();
    Change last = new Change(NodeRole.RECOVERING, View.NONE);
    report(last, roleCalls(last));
  }

  private void reportChanges() {
    for (Change change = changes.peek(); change != null; change = changes.peek()) {
      List<Runnable> calls = roleCalls(change);
      calls.add(viewCall(change));
      changes.remove();
      report(change, calls);
    }
    long divergedAt = failure.divergedAt();
    if (divergedAt > 0 && !isDivergenceReported) {
      callListener(() -> listener.onDiverged(divergedAt));
      isDivergenceReported = true;
    }
  }

  /** Allocates all calls before any is made, so that a full heap only delays them (S11). */
  private List<Runnable> roleCalls(Change change) {
    List<Runnable> calls = new ArrayList<>();
    boolean wasMember = reported == NodeRole.HOT || reported == NodeRole.PRIMARY;
    if (wasMember && change.role() == NodeRole.CATCHING_UP) {
      calls.add(() -> listener.onDropped(change.view()));
    }
    if (change.role() != reported) {
      calls.add(() -> listener.onRoleChange(change.role().told(), change.view()));
    }
    return calls;
  }

  private void report(Change change, List<Runnable> calls) {
    if (change.role() != reported) {
      reported = change.role();
      reportedApplied = -1;
      nextProgressNs = clock.nanoTime();
    }
    for (int i = 0; i < calls.size(); i++) {
      callListener(calls.get(i));
    }
  }

  private Runnable viewCall(Change change) {
    return () -> listener.onViewChange(change.role().told(), change.view());
  }

  private void reportProgress() {
    long done = applied.getAsLong();
    long of = heldByPrimary.getAsLong();
    long nowNs = clock.nanoTime();
    if (of > 0 && done != reportedApplied && nowNs - nextProgressNs >= 0) {
      reportedApplied = done;
      nextProgressNs = nowNs + PROGRESS_INTERVAL_NS;
      callListener(() -> listener.onCatchingUp(done, Math.max(done, of)));
    }
  }

  /**
   * Calls the listener. An exception from the application raises a notice and does not stop the
   * replica.
   */
  private void callListener(Runnable call) {
    try {
      pulse.during(call);
    } catch (Throwable e) {
      onListenerFailed(e);
    }
    Thread.interrupted(); // a flag that the listener left set would end this thread
  }

  private void onListenerFailed(Throwable error) {
    try {
      log.event("roleListenerFailed", "error", error.toString());
      new IsolatedFaults(log)
          .onCallbackFailed(
              "RoleListener", "The node keeps serving, and the call is not repeated.", error);
    } catch (Error e) {
      OutOfMemory.rethrowOtherError(e); // the listener must still get the change's other calls
    }
  }

  @Override
  public String roleName() {
    return "hotpair-roles";
  }
}
