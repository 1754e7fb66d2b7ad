package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.lab.drill.proof.AnswerGap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that service resumes while a fault is still present (L1), and not only after the drill has
 * removed the fault.
 *
 * @param boundNs the maximum time that the cluster may take to resume service.
 */
record ProgressCheck(Fault fault, long boundNs) {
  /**
   * Extra time that is added to the recovery limit. It allows for a register write, a client's
   * retransmission and a busy machine.
   */
  private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The number of failure-detection timeouts to allow for. The watchdog waits for two timeouts
   * before it removes a node that can still reach its peer.
   */
  private static final int DETECTION_TIMEOUTS = 2;

  /**
   * Returns the check for a fault. Returns an empty result if the cluster is not expected to serve
   * during that fault.
   *
   * @param intervalNs the time between two operations of the client.
   */
  static Optional<ProgressCheck> of(Fault fault, Settings settings, long intervalNs) {
    if (!leavesService(fault, TopologySettings.nodesOf(settings).size())) {
      return Optional.empty();
    }
    // The watchdog raises the defaults of both timeouts to the minimum failure-detection timeout.
    long floorNs = floorNs(settings);
    long detectionNs =
        Math.max(floorNs, settings.getDuration(Setting.PATIENCE_CEILING_US).toNanos());
    long boundNs = DETECTION_TIMEOUTS * detectionNs + MARGIN_NS + intervalNs;
    if (fault.isOfLinks() && mayHideFromWatchdog(fault)) {
      boundNs += Math.max(floorNs, settings.getDuration(Setting.PROGRESS_TIMEOUT_MS).toNanos());
    }
    return Optional.of(new ProgressCheck(fault, boundNs));
  }

  /** Returns the minimum failure-detection timeout, which a long heartbeat interval raises. */
  private static long floorNs(Settings settings) {
    return Math.max(
        settings.getDuration(Setting.PATIENCE_FLOOR_US).toNanos(),
        HeartbeatInterval.IN_PATIENCE * HeartbeatInterval.ofNs(settings));
  }

  private static boolean leavesService(Fault fault, int nodes) {
    List<String> targets = fault.targets();
    return switch (fault.action()) {
      case KILL, STOP -> {
        long lostNodes = targets.stream().filter(ProgressCheck::isNode).count();
        yield lostNodes == 0 || (lostNodes < nodes && !targets.contains(Fault.WATCHDOG));
      }
      case STORM -> false; // a series of kills, not one fault that stays
      case CUT, UNROUTE, DOWN, RECREATE, REJECT, MTU, THROTTLE, FLAP ->
          !targets.isEmpty() && !targets.equals(List.of(Fault.CLIENT));
      case LOSS, DELAY, DUPLICATE, REORDER -> true;
    };
  }

  /**
   * Returns whether both nodes may keep sending heartbeats during the fault. In that case, the
   * watchdog can detect the fault only because the nodes make no progress.
   */
  private static boolean mayHideFromWatchdog(Fault fault) {
    return fault.action() != Fault.Action.CUT
        || fault.targets().stream().filter(ProgressCheck::isNode).count() == 2;
  }

  private static boolean isNode(String target) {
    return target.equals(Fault.PRIMARY) || target.equals(Fault.HOT);
  }

  /**
   * Returns a description of the problem if service did not resume in time. A fault that lasts less
   * than {@code boundNs} always passes.
   *
   * @param atEnd the client's gap between answers at the time when the fault ended
   */
  Optional<String> problem(long startNs, long endNs, AnswerGap atEnd) {
    long silentNs = atEnd.isKnown() ? endNs - Math.max(startNs, atEnd.fromNs()) : 0;
    // A stall of a busy machine can coincide with the end of a long fault.
    long limitNs = Math.max(boundNs, (endNs - startNs) / 2);
    if (silentNs <= limitNs) {
      return Optional.empty();
    }
    return Optional.of(
        "service did not resume during "
            + fault
            + ": the client had no answer for the last "
            + TimeUnit.NANOSECONDS.toMillis(silentNs)
            + " ms of the fault, and the limit is "
            + TimeUnit.NANOSECONDS.toMillis(limitNs)
            + " ms");
  }
}
