package io.hotpair.engine.internal.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.protocol.View;
import org.agrona.concurrent.status.AtomicCounter;

/** A node's own counters. Allocates nothing after construction. Not thread-safe. */
public final class NodeCounters implements AutoCloseable {
  private final CounterSet counters;
  private final Counter role;
  private final Counter version;
  private final Counter epoch;
  private final Counter held;
  private final Counter committed;
  private final Counter applied;
  private final Counter watchdogSilentNs;
  private final Counter firstSequence;
  private final Counter snapshotSequence;
  private final Counter diskFreeBytes;
  private final Counter diskLow;
  private final Counter members;
  private final Counter turnedAtNs;
  private final Counter diskWaitsSinceNs;
  private final Counter state;
  private final Counter hotpairRules;
  private final Counter serviceRules;
  private final Counter sessions;
  private final Counter followers;
  private final Counter outputs;
  private final Counter snapshotFailures;
  private final Counter snapshotFailing;
  private final Counter failingStorageTasks;
  private final Counter primarySilentNs;
  private final Counter warm;
  private final Counter membersSilentNs;
  private final Counter announced;
  private final Counter clockOffsetNs;
  private final Counter stalledNs;
  private final Counter taskStalledNs;

  /**
   * Opens the counters.
   *
   * @param group distinguishes components that share one Aeron counters file; empty otherwise
   */
  public NodeCounters(Aeron aeron, int nodeId, String group, int nodes) {
    counters = new CounterSet(aeron, "hotpair node " + nodeId, group);
    int type = CounterTypes.NODE;
    role = counters.add(type, "role (1 recovering, 2 catching up, 3 hot, 4 primary, 5 observer)");
    version = counters.add(type + 1, "version");
    epoch = counters.add(type + 2, "epoch");
    held = counters.add(type + 3, "held");
    committed = counters.add(type + 4, "committed");
    applied = counters.add(type + 5, "applied");
    watchdogSilentNs = counters.add(type + 6, "watchdog silent ns");
    firstSequence = counters.add(type + 7, "first sequence in the journal");
    snapshotSequence = counters.add(type + 8, "sequence of the newest snapshot");
    diskFreeBytes = counters.add(type + 9, "disk free bytes");
    diskLow = counters.add(type + 10, "disk low (1: nothing is taken from clients)");
    members = counters.add(type + 11, "members of the view");
    counters.add(type + 12, "nodes of the pair").setRelease(nodes);
    turnedAtNs = counters.add(type + 13, "turned at ns (monotonic)");
    diskWaitsSinceNs = counters.add(type + 14, "disk waits since ns (monotonic; 0: it does not)");
    state = counters.add(type + 15, "state (1 recovering, 2 replaying, and so on)");
    hotpairRules = counters.add(type + 16, "rules of hotpair");
    serviceRules = counters.add(type + 17, "rules of the service");
    sessions = counters.add(type + 18, "sessions");
    followers = counters.add(type + 19, "followers");
    outputs = counters.add(type + 20, "outputs");
    snapshotFailures = counters.add(type + 21, "snapshot failures");
    snapshotFailing = counters.add(type + 22, "snapshot failing (1: the last attempt failed)");
    failingStorageTasks = counters.add(type + 23, "failing storage tasks");
    primarySilentNs = counters.add(type + 24, "primary silent ns");
    warm = counters.add(type + 25, "warm (1: the warm-up has finished)");
    membersSilentNs = counters.add(type + 26, "members silent ns");
    announced = counters.add(type + 27, "committed in the cluster");
    clockOffsetNs = counters.add(type + 28, "clock offset ns (cluster time minus monotonic time)");
    stalledNs = counters.add(type + 29, "stalled ns (of a duty thread; 0: none is stalled)");
    taskStalledNs = counters.add(type + 30, "task stalled ns (0: none is stalled)");
  }

  /** Publishes the node's role and view. */
  public void role(NodeRole as, View in) {
    role.setRelease(as.ordinal() + 1);
    version.setRelease(in.version());
    epoch.setRelease(in.epoch());
    members.setRelease(in.members().size());
  }

  /**
   * Publishes the node's state, its rules version, and its numbers of sessions, outputs and
   * subscribers.
   */
  public void state(Node node) {
    state.setRelease(node.state().ordinal() + 1);
    hotpairRules.setRelease(node.rulesInForce().hotpair());
    serviceRules.setRelease(node.rulesInForce().service());
    sessions.setRelease(node.sessions());
    warm.setRelease(node.sharedRole().isWarm() ? 1 : 0);
    outputs.setRelease(node.outputs().said());
    followers.setRelease(node.outputs().following());
  }

  /** Publishes the node's positions, and the time since the last message from the watchdog. */
  public void progress(long heldTo, long committedTo, long appliedTo, long silentNs) {
    held.setRelease(heldTo);
    committed.setRelease(committedTo);
    applied.setRelease(appliedTo);
    watchdogSilentNs.setRelease(silentNs);
    turnedAtNs.setRelease(System.nanoTime());
  }

  /** Publishes the time since the last message from the primary, which is 0 on the primary. */
  public void primarySilent(long silentNs) {
    primarySilentNs.setRelease(silentNs);
  }

  /**
   * Publishes what the node knows about its cluster.
   *
   * @param silentNs the longest silence of any other member
   * @param committedTo the highest commit position that the node has heard of
   * @param offsetNs the cluster's time minus this host's monotonic time
   */
  public void cluster(long silentNs, long committedTo, long offsetNs) {
    announced.setRelease(committedTo);
    clockOffsetNs.setRelease(offsetNs);
    membersSilentNs.setRelease(silentNs);
  }

  /**
   * Publishes the state of the node's storage.
   *
   * @param snapshotAt the sequence number of the newest snapshot, or 0 if there is none
   * @param isLow whether intake is paused because the disk is nearly full
   */
  public void storage(long journalFrom, long snapshotAt, long freeBytes, boolean isLow) {
    firstSequence.setRelease(journalFrom);
    snapshotSequence.setRelease(snapshotAt);
    diskFreeBytes.setRelease(freeBytes);
    diskLow.setRelease(isLow ? 1 : 0);
  }

  /**
   * Publishes how many snapshots have failed so far, whether the last attempt failed, and how many
   * other storage tasks are failing now.
   */
  public void storageFailures(long snapshots, boolean isSnapshotFailing, int failingTasks) {
    snapshotFailing.setRelease(isSnapshotFailing ? 1 : 0);
    snapshotFailures.setRelease(snapshots);
    failingStorageTasks.setRelease(failingTasks);
  }

  /** Publishes the durations of the current stalls. One other thread may call this method. */
  public void stalls(long ofDutyNs, long ofTaskNs) {
    if (!stalledNs.isClosed()) { // a lost media driver closes the counters
      stalledNs.setRelease(ofDutyNs);
      taskStalledNs.setRelease(ofTaskNs);
    }
  }

  /** Returns the counter that shows when the node's current disk wait began. */
  public AtomicCounter diskWaitsSinceNs() {
    return diskWaitsSinceNs;
  }

  @Override
  public void close() {
    counters.close();
  }
}
