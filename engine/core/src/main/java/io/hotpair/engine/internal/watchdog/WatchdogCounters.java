package io.hotpair.engine.internal.watchdog;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.CounterSet;
import io.hotpair.engine.internal.counters.CounterTypes;
import io.hotpair.engine.internal.counters.NetworkCounters;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The watchdog's counters. Allocates only when an observer appears or disappears. Not thread-safe.
 */
final class WatchdogCounters implements AutoCloseable {
  private static final long MISSED_NS = TimeUnit.SECONDS.toNanos(1);

  private final CounterSet counters;
  private final Notices notices;
  private final Counter version;
  private final Counter epoch;
  private final Counter primary;
  private final LoggedEvents.Tallies tallies;
  private final Counter maxForceNs;
  private final Counter isStandby;
  private final Counter wireVersion;
  private final Counter turnedAtNs;
  private final Counter diskWaitsSinceNs;
  private final SiteCounters sites;
  private final NetworkCounters network;
  private final List<Row> rows = new ArrayList<>();

  WatchdogCounters(
      Aeron aeron,
      String group,
      SortedSet<Integer> nodeIds,
      SortedSet<Integer> observerIds,
      boolean hasSites,
      Notices notices) {
    this.notices = notices;
    counters = new CounterSet(aeron, "hotpair watchdog", group);
    int type = CounterTypes.WATCHDOG;
    version = counters.add(type, CounterName.VIEW_VERSION);
    epoch = counters.add(type + 1, CounterName.EPOCH);
    primary = counters.add(type + 2, CounterName.PRIMARY_NODE, "-1 none");
    tallies =
        new LoggedEvents.Tallies(
            counters.add(type + 3, CounterName.VIEW_CHANGES),
            counters.add(type + 4, CounterName.SUSPICIONS),
            counters.add(type + 5, CounterName.FALSE_SUSPICIONS),
            counters.add(type + 6, CounterName.OWN_STALLS));
    maxForceNs = counters.add(type + 7, CounterName.REGISTER_FSYNC_MAX_NS);
    isStandby = counters.add(type + 10, CounterName.STANDBY, "0: it decides");
    wireVersion =
        counters.add(type + 11, CounterName.WIRE_VERSION, "of the pair; 0: it has not begun");
    turnedAtNs = counters.add(type + 8, CounterName.UPDATED_AT_NS, "monotonic");
    diskWaitsSinceNs =
        counters.add(type + 9, CounterName.DISK_WAITS_SINCE_NS, "monotonic; 0: it does not");
    sites = hasSites ? new SiteCounters(counters, type + 12) : null;
    network = new NetworkCounters(counters);
    nodeIds.forEach(id -> rows.add(new NodeRow(id)));
    observerIds.forEach(id -> rows.add(new ObserverRow(id)));
  }

  NetworkCounters network() {
    return network;
  }

  LoggedEvents.Tallies tallies() {
    return tallies;
  }

  void update(WatchdogProtocol protocol, FileRegister register, long nowNs) {
    View view = protocol.view();
    version.setRelease(view.version());
    epoch.setRelease(view.epoch());
    primary.setRelease(view.primaryId());
    maxForceNs.setRelease(register.maxForceNs());
    isStandby.setRelease(protocol.isStandingBy() ? 1 : 0);
    wireVersion.setRelease(protocol.wireVersion());
    turnedAtNs.setRelease(nowNs);
    if (sites != null) {
      sites.update(protocol.sites().watch(), nowNs);
    }
    for (int i = 0; i < rows.size(); i++) {
      rows.get(i).update(protocol, nowNs);
    }
  }

  /**
   * Returns the counter for the {@code DiskProbe}, which holds the start time of the probe's
   * current write.
   */
  AtomicCounter diskWaitsSinceNs() {
    return diskWaitsSinceNs;
  }

  @Override
  public void close() {
    counters.close();
  }

  /** The counters for one node or observer. */
  private abstract class Row {
    final int nodeId;
    private final Counter role;
    private final Counter incarnation;
    private final Counter adopted;
    private final Counter itsEpoch;
    private final Counter held;
    private final Counter applied;
    private final Counter silentNs;
    private boolean isMissed;

    Row(int nodeId, String roles) {
      this.nodeId = nodeId;
      role = add(0, CounterName.ROLE, "0 unknown, " + roles);
      incarnation = add(1, CounterName.INCARNATION);
      adopted = add(2, CounterName.VIEW_VERSION);
      itsEpoch = add(3, CounterName.EPOCH);
      held = add(4, CounterName.APPENDED);
      applied = add(5, CounterName.APPLIED);
      silentNs = add(6, CounterName.SILENT_NS);
    }

    final Counter add(int index, CounterName name, String... notes) {
      return counters.addForNode(nodeId, CounterTypes.WATCHDOG_NODE + index, name, notes);
    }

    abstract void update(WatchdogProtocol protocol, long nowNs);

    /**
     * Raises a notice while a process that nothing waits for is silent, because nothing else would
     * reveal its absence.
     */
    final void noteMissed(boolean isSilent, NoticeCode code, String kind) {
      if (isMissed == isSilent) {
        return;
      }
      isMissed = isSilent;
      String key = "observer." + nodeId;
      if (isMissed) {
        notices.raise(
            code,
            key,
            kind
                + " "
                + nodeId
                + " sends no heartbeats. The cluster keeps serving, but that copy falls behind. Start the "
                + kind.toLowerCase(Locale.ROOT)
                + ", or run 'hotpair status' on its host.",
            Notices.SETTLING_NS);
      } else {
        notices.clear(key);
      }
    }

    final void show(NodeReport report, long ofEpoch, long silenceNs) {
      role.setRelease(report.incarnation() == 0 ? 0 : report.role().ordinal() + 1);
      incarnation.setRelease(report.incarnation());
      adopted.setRelease(report.version());
      itsEpoch.setRelease(ofEpoch);
      held.setRelease(report.held());
      applied.setRelease(report.applied());
      silentNs.setRelease(silenceNs);
    }
  }

  private final class NodeRow extends Row {
    private final Counter patienceNs = add(7, CounterName.TIMEOUT_NS);
    private final Counter maxGapNs = add(8, CounterName.SILENCE_MAX_NS);
    private final Counter suspected = add(9, CounterName.SUSPECTED);
    private final Counter member = add(10, CounterName.MEMBER, "1: of the view, as this process");
    private final Counter inactive =
        sites == null ? null : add(11, CounterName.INACTIVE, "1: in the inactive site");

    NodeRow(int nodeId) {
      super(nodeId, "1 recovering, 2 catching up, 3 hot, 4 primary");
    }

    @Override
    void update(WatchdogProtocol protocol, long nowNs) {
      NodeWatch node = protocol.node(nodeId);
      NodeReport report = node.report();
      show(report, report.epoch(), nowNs - node.heardAtNs());
      patienceNs.setRelease(node.patienceNs(nowNs));
      maxGapNs.setRelease(node.maxGapNs());
      suspected.setRelease(protocol.isSuspected(nodeId) ? 1 : 0);
      member.setRelease(protocol.view().names(nodeId, report.incarnation()) ? 1 : 0);
      if (inactive != null) {
        inactive.setRelease(node.isInactive() ? 1 : 0);
        noteMissed(
            node.isInactive() && nowNs - node.heardAtNs() > MISSED_NS,
            NoticeCode.INACTIVE_NODE_MISSING,
            "Node");
      }
    }
  }

  private final class ObserverRow extends Row {

    ObserverRow(int nodeId) {
      super(nodeId, "5 observer");
    }

    @Override
    void update(WatchdogProtocol protocol, long nowNs) {
      NodeReport report = protocol.observers().report(nodeId);
      long silenceNs = protocol.observers().silentNs(nodeId, nowNs);
      show(report, report.lastEpoch(), silenceNs);
      noteMissed(silenceNs > MISSED_NS, NoticeCode.OBSERVER_MISSING, "Observer");
    }
  }
}
