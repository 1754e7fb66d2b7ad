package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.lifeline.Lifeline;
import io.hotpair.engine.internal.node.Durability;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.SharedRole;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.KeyRing;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** What a replica does beside its duty cycles, and how often: each on a thread of its own. */
final class BackgroundWork {
  private static final long UPKEEP_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long BACKGROUND_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Often enough for the pages that are ready to last at any rate. */
  private static final long PAGES_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ReplicaContext context;
  private final EventLog log;
  private final FailureLatch failure;
  private final ReplicaThreads threads;

  BackgroundWork(
      ReplicaContext context, EventLog log, FailureLatch failure, ReplicaThreads threads) {
    this.context = context;
    this.log = log;
    this.failure = failure;
    this.threads = threads;
  }

  /** Lets the watchdogs see at once that this process is gone. */
  void holdLifelines(ClusterId cluster, SharedRole sharedRole, KeyRing keys) {
    if (context.isObserver()) {
      return;
    }
    for (InetSocketAddress watchdog : context.host().lifelines()) {
      Lifeline lifeline =
          new Lifeline(
              watchdog.getHostString(),
              watchdog.getPort(),
              cluster::get,
              context.nodeId(),
              sharedRole::incarnation,
              new LoggedLifeline(log, watchdog),
              SystemNanoClock.INSTANCE,
              keys);
      threads.startInBackground(lifeline, UPKEEP_IDLE_NS);
    }
  }

  /** Keeps what the directory has to say of the node's membership. */
  void keepMembership(MembershipAgent keeper) {
    threads.startInBackground(keeper, UPKEEP_IDLE_NS);
  }

  /** Takes snapshots, and removes what they make superfluous. */
  void keepSnapshots(NodeSnapshots snapshots, Node node) {
    node.protocol().peers().expect(context.host().topology().nodeIds());
    threads.startInBackground(snapshots.upkeep(node, failure), UPKEEP_IDLE_NS);
    threads.startInBackground(snapshots.agent(node, failure), BACKGROUND_IDLE_NS);
  }

  /** Serves followers that are behind, and lets old outputs go. */
  void serveOutputs(NodeOutputs outputs) {
    threads.startInBackground(outputs, BACKGROUND_IDLE_NS);
  }

  /** Tells the embedding program of the node's role, if it wants to know. */
  void tellRoles(Node node) {
    if (context.roles().listener() != null) {
      RoleAgent teller =
          new RoleAgent(
              context.roles(),
              node::applied,
              node.sharedRole()::heldByPrimary,
              failure,
              log,
              SystemNanoClock.INSTANCE);
      threads.startInBackground(teller, BACKGROUND_IDLE_NS);
    }
  }

  /** Has the code of a promotion compiled before there is one. */
  void rehearse(EpochNanoClock epochClock, SharedRole sharedRole) {
    if (context.isInTest() || context.isObserver()) {
      return;
    }
    RehearsalAgent rehearsal =
        new RehearsalAgent(
            context.directory().resolve("rehearsal"),
            epochClock,
            sharedRole,
            log,
            SystemNanoClock.INSTANCE);
    threads.startInBackground(rehearsal, UPKEEP_IDLE_NS);
  }

  /** Makes the journal's pages ready, and brings what was written to the disk. */
  void keepJournal(ChronicleJournal journal) {
    boolean isMapped = context.pipelineSettings().durability() != Durability.FORCED;
    if (isMapped) {
      // With each record forced, appending waits for the disk anyway.
      threads.startInBackground(journal.pageToucher(), PAGES_IDLE_NS);
    }
    ForceSettings forces = context.forceSettings();
    if (forces.isPeriodic()) {
      PeriodicForce force =
          new PeriodicForce(
              journal, forces.records(), forces.intervalNs(), failure, SystemNanoClock.INSTANCE);
      threads.startInBackground(force, force.lookIntervalNs());
    } else if (isMapped && forces.writeBehindBytes() > 0) {
      threads.startInBackground(journal.writeBehind(forces.writeBehindBytes()), BACKGROUND_IDLE_NS);
    }
  }
}
