package io.hotpair.engine.replica;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.protocol.NodeRole;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Notes what keeps a node from its place, or the pair from a failover: nobody else knows it of a
 * node that is not heard. Sequencing thread; allocates only when something begins or ends.
 */
final class RoleNotices {
  private static final String WATCHDOG = "watchdog";
  private static final String PLACE = "place";

  private final Notices notices;
  private final List<String> watchdogHosts;
  private long startedNs;
  private long movedNs;
  private long applied = -1;
  private boolean isWatchdogMissed;
  private String missing = "";

  RoleNotices(Notices notices, List<InetSocketAddress> watchdogs) {
    this.notices = notices;
    watchdogHosts = watchdogs.stream().map(InetSocketAddress::getHostString).toList();
  }

  /**
   * Looks at the node's role. {@code primarySilentNs} is of another node that is primary, 0 if
   * there is none; who moves on in what it has applied lacks nothing.
   */
  void look(
      NodeRole role, long watchdogSilentNs, long primarySilentNs, long appliedTo, long nowNs) {
    if (applied < 0) {
      startedNs = nowNs;
    }
    if (appliedTo != applied) {
      applied = appliedTo;
      movedNs = nowNs;
    }
    lookForWatchdog(Math.min(watchdogSilentNs, nowNs - startedNs) >= Notices.SETTLING_NS);
    boolean isStanding = nowNs - movedNs >= Notices.SETTLING_NS;
    lookForPlace(isStanding && !isWatchdogMissed ? whatIsMissing(role, primarySilentNs) : "");
  }

  private void lookForWatchdog(boolean isMissed) {
    if (isMissed == isWatchdogMissed) {
      return;
    }
    isWatchdogMissed = isMissed;
    if (isMissed) {
      notices.raise(
          WATCHDOG,
          "the watchdog is not heard: there is no failover until it is; start it, or see that it"
              + " and this node reach each other (in the settings it is on "
              + String.join(", or ", watchdogHosts)
              + ")");
    } else {
      notices.clear(WATCHDOG);
    }
  }

  private static String whatIsMissing(NodeRole role, long primarySilentNs) {
    if (role == NodeRole.RECOVERING) {
      return "the watchdog gives this node no place yet; on its host, standard error and 'hotpair"
          + " status' say what it waits for or refuses";
    }
    return primarySilentNs >= Notices.SETTLING_NS
        ? "the primary is not heard here, though the watchdog is: see that the nodes reach each"
            + " other (hotpair.nodes and the hosts in the settings, firewalls)"
        : "";
  }

  private void lookForPlace(String nowMissing) {
    if (nowMissing.equals(missing)) {
      return;
    }
    missing = nowMissing;
    if (nowMissing.isEmpty()) {
      notices.clear(PLACE);
    } else {
      notices.raise(PLACE, nowMissing);
    }
  }
}
