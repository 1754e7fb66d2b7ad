package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.node.membership.PeerTimeouts;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * Raises a notice on the primary if a joining node echoes its probes too late to be admitted. Only
 * the primary can measure that time. Used on the sequencing thread.
 */
final class SlowJoinerNotice {
  private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);

  /** A cold node is slow for a moment. */
  private static final int LATE_SAMPLES = 3;

  private final Notices notices;
  private final int[] ids;
  private final long timeoutNs;
  private final long[] probes = new long[NodeIds.MAX];
  private final int[] lateSamples = new int[NodeIds.MAX];
  private long sampledNs;

  SlowJoinerNotice(Notices notices, Collection<Integer> nodeIds, PeerTimeouts timeouts) {
    this.notices = notices;
    ids = nodeIds.stream().mapToInt(id -> id).toArray();
    timeoutNs = timeouts.silenceNs();
  }

  void onDuty(ReplicaProtocol protocol, long nowNs) {
    if (Math.abs(nowNs - sampledNs) < SAMPLE_NS) {
      return;
    }
    sampledNs = nowNs;
    for (int id : ids) {
      long probe = protocol.peers().lastProbe(id);
      // If no later probe is echoed, the cause is another, such as lost large datagrams.
      boolean isJoining =
          protocol.isSequencing()
              && protocol.view().incarnationOf(id) == 0
              && probe != probes[id]
              && !protocol.sites().isInactive(id);
      probes[id] = probe;
      onSample(id, isJoining ? nowNs - probe - 2 * protocol.sites().roundTripNs() : 0);
    }
  }

  /** Clears the notices, because a later launch in this process shares the event log. */
  void onClose() {
    for (int id : ids) {
      onSample(id, 0);
    }
  }

  private void onSample(int id, long roundTripNs) {
    if (roundTripNs <= timeoutNs) {
      if (lateSamples[id] == LATE_SAMPLES) {
        notices.clear(keyOf(id));
      }
      lateSamples[id] = 0;
    } else if (lateSamples[id] < LATE_SAMPLES && ++lateSamples[id] == LATE_SAMPLES) {
      notices.raise(
          NoticeCode.JOIN_STALLED,
          keyOf(id),
          "Node "
              + id
              + " cannot join, so it cannot take over. The round trip to that node takes about "
              + TimeUnit.NANOSECONDS.toMillis(roundTripNs)
              + " ms, and the admission timeout is "
              + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
              + " ms. Set hotpair.patience.floor.us to at least "
              + PeerTimeouts.ROUND_TRIPS_IN_FLOOR
                  * TimeUnit.NANOSECONDS.toMillis(roundTripNs)
                  * 1000
              + " on every node and watchdog, or make that node an observer.");
    }
  }

  private static String keyOf(int id) {
    return "join.slow." + id;
  }
}
