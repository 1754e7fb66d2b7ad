package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.NodeRole;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Raises notices when a node cannot get its role, or the cluster cannot fail over. The node must
 * report this itself, because other processes cannot report on a node that they cannot reach. Use
 * this class on the sequencing thread. It allocates only when a notice is raised or cleared.
 */
final class RoleNotices {
  private static final String WATCHDOG = "watchdog";
  private static final String ROLE = "place";

  private final Notices notices;
  private final List<String> watchdogHosts;
  private long startedNs;
  private long movedNs;
  private long applied = -1;
  private boolean isWatchdogMissed;
  private NoticeCode missing;

  RoleNotices(Notices notices, List<InetSocketAddress> watchdogs) {
    this.notices = notices;
    watchdogHosts = watchdogs.stream().map(InetSocketAddress::getHostString).toList();
  }

  /**
   * Updates the notices. A node that is still applying records gets no notice about its role.
   *
   * @param primarySilentNs how long the primary has been silent, or 0 if no other node is primary.
   */
  void update(
      NodeRole role, long watchdogSilentNs, long primarySilentNs, long appliedTo, long nowNs) {
    if (applied < 0) {
      startedNs = nowNs;
    }
    if (appliedTo != applied) {
      applied = appliedTo;
      movedNs = nowNs;
    }
    updateWatchdogNotice(Math.min(watchdogSilentNs, nowNs - startedNs) >= Notices.SETTLING_NS);
    boolean isStalled = nowNs - movedNs >= Notices.SETTLING_NS;
    updateRoleNotice(isStalled && !isWatchdogMissed ? whatIsMissing(role, primarySilentNs) : null);
  }

  private void updateWatchdogNotice(boolean isMissed) {
    if (isMissed == isWatchdogMissed) {
      return;
    }
    isWatchdogMissed = isMissed;
    if (isMissed) {
      notices.raise(
          NoticeCode.WATCHDOG_UNREACHABLE,
          WATCHDOG,
          "This node receives nothing from the watchdog, so there is no failover."
              + " Start the watchdog, or check the network between this host and "
              + String.join(" or ", watchdogHosts)
              + ".");
    } else {
      notices.clear(WATCHDOG);
    }
  }

  /**
   * Returns the notice that explains why this node is waiting: it has no role yet, or the primary
   * is unreachable. Returns null if neither is the case.
   */
  private static NoticeCode whatIsMissing(NodeRole role, long primarySilentNs) {
    if (role == NodeRole.RECOVERING) {
      return NoticeCode.ROLE_PENDING;
    }
    return primarySilentNs >= Notices.SETTLING_NS ? NoticeCode.PRIMARY_UNREACHABLE : null;
  }

  private void updateRoleNotice(NoticeCode nowMissing) {
    if (nowMissing == missing) {
      return;
    }
    missing = nowMissing;
    if (missing == null) {
      notices.clear(ROLE);
    } else {
      notices.raise(
          missing,
          ROLE,
          missing.meaning() + " " + missing.impact() + " " + missing.action().replace('`', '\''));
    }
  }
}
