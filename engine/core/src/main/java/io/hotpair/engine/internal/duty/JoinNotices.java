package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.node.JoinProgress.Phase;
import io.hotpair.engine.kernel.node.JoinProgress.Sample;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Raises a notice when a joining node makes no progress, or does not gain on the primary (J3). Used
 * on the sequencing thread.
 */
final class JoinNotices {
  private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(10);

  /** A healthy join can need a second snapshot, for example after a failover. */
  private static final int MAX_SNAPSHOTS = 2;

  private static final String JOIN = "join";
  private static final String SNAPSHOTS = "join.snapshots";
  private static final String STATE =
      "This node is not catching up with the primary, so it cannot serve. ";
  private static final String THREAD_DUMP =
      "Take a thread dump with 'jstack " + ProcessHandle.current().pid() + "'";

  private final Notices notices;

  /** The furthest position in each phase. Repeating the same work is no progress. */
  private final Map<Phase, Long> furthest = new EnumMap<>(Phase.class);

  private long snapshot;
  private long snapshots;
  private long sinceNs;
  private long lagBefore;

  JoinNotices(Notices notices) {
    this.notices = notices;
  }

  /** Call this about once a second while the node is joining. */
  void onSample(Sample sample, long nowNs) {
    boolean hasAdvanced = advance(sample);
    if (!hasAdvanced && nowNs - sinceNs < LIMIT_NS + sample.graceNs()) {
      return;
    }
    // The lag of a node that has caught up only fluctuates.
    if (hasAdvanced || (sample.lag() < lagBefore && sample.phase() != Phase.TRIAL)) {
      notices.clear(JOIN);
    } else {
      notices.raise(NoticeCode.JOIN_STALLED, JOIN, STATE + causeAndRemedy(sample.phase()));
    }
    sinceNs = nowNs;
    lagBefore = sample.lag();
  }

  /** Records the sample's position, and returns whether its phase has never come that far. */
  private boolean advance(Sample sample) {
    if (sample.snapshot() != snapshot) {
      snapshot = sample.snapshot();
      furthest.clear();
      countSnapshot();
    }
    if (sample.position() <= furthest.getOrDefault(sample.phase(), Long.MIN_VALUE)) {
      return false;
    }
    furthest.put(sample.phase(), sample.position());
    return true;
  }

  /** Each phase can advance, although the join as a whole starts again and again. */
  private void countSnapshot() {
    if (++snapshots > MAX_SNAPSHOTS) {
      notices.raise(
          NoticeCode.JOIN_STALLED,
          SNAPSHOTS,
          STATE
              + "It fetches one snapshot after another, because the primary prunes the later"
              + " records too soon. Free space on the primary's disk, raise its"
              + " hotpair.retention.hold.records, or reduce the clients' load until this node has joined.");
    }
  }

  /** Clears the notices, and forgets the join. Does not allocate if there was none. */
  void reset() {
    if (!furthest.isEmpty()) {
      furthest.clear();
      snapshots = 0;
      notices.clear(JOIN);
      notices.clear(SNAPSHOTS);
    }
  }

  private static String causeAndRemedy(Phase phase) {
    return switch (phase) {
      case ALIGNING ->
          "The primary does not answer its requests, and may still be replaying its journal."
              + " Run 'hotpair status' on the primary's host, and check the network in both"
              + " directions.";
      case FETCHING_SNAPSHOT ->
          "It needs a snapshot, but none is arriving. Check that the primary has an intact"
              + " snapshot, and that the network carries datagrams of hotpair.mtu bytes.";
      case VERIFYING_SNAPSHOT ->
          "It cannot finish storing the primary's snapshot. Check this node's disk and event log.";
      case COPYING_OUTPUTS ->
          "The copy of the primary's output log does not advance. Follow the primary's notices,"
              + " and check the network, and the health of this node's disk.";
      case AWAITING_SPACE ->
          "Its disk has no room for a copy of the primary's output log. Free up as much space as"
              + " the directory 'outputs' takes on the primary. The join then continues.";
      case RESTORING ->
          "Its service has stopped reading the snapshot. "
              + THREAD_DUMP
              + ". If the service hangs, fix it and restart this node.";
      case FETCHING_RECORDS ->
          "Records arrive no faster than the primary appends new ones. Check the network and the"
              + " CPU load of both hosts, or reduce the clients' load until this node has joined.";
      case APPLYING ->
          "Its service hangs, or is no faster than the primary's. "
              + THREAD_DUMP
              + ". If the service hangs, fix it and restart this node. Otherwise give this node"
              + " more CPU time. Links slow down by themselves, but clients do not: if they cause the load, reduce it until this node has joined.";
      case TRIAL ->
          "It has nearly all records, but the primary does not admit it. The round trip or an"
              + " fsync may be too slow for the admission timeout: run 'hotpair doctor' on both"
              + " hosts, and raise hotpair.patience.floor.us as it says. Otherwise, check that the primary"
              + " reaches the watchdog, and that the network carries datagrams of hotpair.mtu"
              + " bytes. Under a heavy load, reduce the load until this node has joined.";
    };
  }
}
