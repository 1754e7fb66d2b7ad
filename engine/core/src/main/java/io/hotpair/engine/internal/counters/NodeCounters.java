package io.hotpair.engine.internal.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.hotpair.engine.internal.host.ClockOffsets;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.protocol.View;
import java.util.Collection;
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
  private final Counter timeAheadNs;
  private final NetworkCounters network;
  private final Counter firstSequence;
  private final Counter firstOutput;
  private final Counter snapshotSequence;
  private final Counter diskFreeBytes;
  private final Counter diskLow;
  private final Counter members;
  private final Counter wantedMembers;
  private final Counter inactive;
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
  private final LinkCounters[] links;
  private final PeerCounters[] peers;

  /**
   * Opens the counters.
   *
   * @param group distinguishes components that share one Aeron counters file; empty otherwise
   * @param holds the links that read this node's outputs
   */
  public NodeCounters(
      Aeron aeron, int nodeId, String group, Collection<Integer> nodeIds, LinkHolds holds) {
    counters = new CounterSet(aeron, "hotpair node " + nodeId, group);
    int type = CounterTypes.NODE;
    role =
        counters.add(
            type, CounterName.ROLE, "1 recovering, 2 catching up, 3 hot, 4 primary, 5 observer");
    version = counters.add(type + 1, CounterName.VIEW_VERSION);
    epoch = counters.add(type + 2, CounterName.EPOCH);
    held = counters.add(type + 3, CounterName.APPENDED);
    committed = counters.add(type + 4, CounterName.COMMITTED);
    applied = counters.add(type + 5, CounterName.APPLIED);
    watchdogSilentNs = counters.add(type + 6, CounterName.WATCHDOG_SILENT_NS);
    firstSequence = counters.add(type + 7, CounterName.FIRST_SEQUENCE);
    firstOutput = counters.add(type + 32, CounterName.FIRST_OUTPUT);
    snapshotSequence = counters.add(type + 8, CounterName.SNAPSHOT_SEQUENCE);
    diskFreeBytes = counters.add(type + 9, CounterName.DISK_FREE_BYTES);
    diskLow = counters.add(type + 10, CounterName.DISK_LOW, "1: nothing is taken from clients");
    members = counters.add(type + 11, CounterName.MEMBERS);
    wantedMembers = counters.add(type + 12, CounterName.CONFIGURED_NODES);
    wantedMembers.setRelease(nodeIds.size());
    inactive = counters.add(type + 31, CounterName.INACTIVE, "1: in the inactive site");
    turnedAtNs = counters.add(type + 13, CounterName.UPDATED_AT_NS, "monotonic");
    diskWaitsSinceNs =
        counters.add(type + 14, CounterName.DISK_WAITS_SINCE_NS, "monotonic; 0: it does not");
    state = counters.add(type + 15, CounterName.STATE, "1 recovering, 2 replaying, and so on");
    hotpairRules = counters.add(type + 16, CounterName.HOTPAIR_RULES);
    serviceRules = counters.add(type + 17, CounterName.SERVICE_RULES);
    sessions = counters.add(type + 18, CounterName.SESSIONS);
    followers = counters.add(type + 19, CounterName.SUBSCRIBERS);
    outputs = counters.add(type + 20, CounterName.OUTPUTS);
    snapshotFailures = counters.add(type + 21, CounterName.SNAPSHOT_FAILURES);
    snapshotFailing =
        counters.add(type + 22, CounterName.SNAPSHOT_FAILING, "1: the last attempt failed");
    failingStorageTasks = counters.add(type + 23, CounterName.FAILING_STORAGE_TASKS);
    primarySilentNs = counters.add(type + 24, CounterName.PRIMARY_SILENT_NS);
    warm = counters.add(type + 25, CounterName.WARM, "1: the warm-up has finished");
    membersSilentNs = counters.add(type + 26, CounterName.MEMBERS_SILENT_NS);
    announced = counters.add(type + 27, CounterName.CLUSTER_COMMITTED);
    clockOffsetNs =
        counters.add(type + 28, CounterName.CLOCK_OFFSET_NS, "cluster time minus monotonic time");
    stalledNs =
        counters.add(type + 29, CounterName.STALLED_NS, "of a duty thread; 0: none is stalled");
    taskStalledNs = counters.add(type + 30, CounterName.TASK_STALLED_NS, "0: none is stalled");
    timeAheadNs = counters.add(type + 33, CounterName.TIME_AHEAD_NS, "of the replicated time");
    network = new NetworkCounters(counters);
    links =
        holds.links().stream()
            .map(link -> new LinkCounters(counters, link))
            .toArray(LinkCounters[]::new);
    peers =
        nodeIds.stream()
            .filter(id -> id != nodeId)
            .map(id -> new PeerCounters(counters, id))
            .toArray(PeerCounters[]::new);
  }

  /** Publishes the measurements of the other nodes' clocks. */
  public void clocks(ClockOffsets offsets) {
    for (PeerCounters peer : peers) {
      peer.publish(offsets);
    }
  }

  /** Publishes how far the replicated time is ahead of the hosts' clocks. */
  public void timeAhead(long aheadNs) {
    timeAheadNs.setRelease(aheadNs);
  }

  public NetworkCounters network() {
    return network;
  }

  /** Publishes the node's role and view. */
  public void role(NodeRole as, View in) {
    role.setRelease(as.ordinal() + 1);
    version.setRelease(in.version());
    epoch.setRelease(in.epoch());
    members.setRelease(in.members().size());
  }

  /**
   * Publishes the node's state, its rules version, its numbers of sessions, outputs and
   * subscribers, and each link's backlog.
   */
  public void state(Node node) {
    state.setRelease(node.state().ordinal() + 1);
    hotpairRules.setRelease(node.rulesInForce().hotpair());
    serviceRules.setRelease(node.rulesInForce().service());
    sessions.setRelease(node.sessions());
    inactive.setRelease(node.protocol().isInactive() ? 1 : 0);
    if (node.protocol().sites().activeNodes() > 0) {
      wantedMembers.setRelease(node.protocol().sites().activeNodes());
    }
    warm.setRelease(node.host().isWarm() ? 1 : 0);
    outputs.setRelease(node.outputs().published());
    followers.setRelease(node.outputs().following());
    for (LinkCounters link : links) {
      link.publish();
    }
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
  public void storage(
      long journalFrom, long outputsFrom, long snapshotAt, long freeBytes, boolean isLow) {
    firstSequence.setRelease(journalFrom);
    firstOutput.setRelease(outputsFrom);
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
