package io.hotpair.engine.internal.watchdog;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.counters.CounterSet;
import io.hotpair.engine.internal.counters.CounterTypes;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import org.agrona.concurrent.status.AtomicCounter;

/** The watchdog's counters. One thread; allocates nothing once it is open. */
final class WatchdogCounters implements AutoCloseable {
  private final CounterSet counters;
  private final Counter version;
  private final Counter epoch;
  private final Counter primary;
  private final Counter viewChanges;
  private final Counter suspicions;
  private final Counter falseSuspicions;
  private final Counter stalls;
  private final Counter maxForceNs;
  private final Counter standsBy;
  private final Counter wireVersion;
  private final Counter turnedAtNs;
  private final Counter diskWaitsSinceNs;
  private final int[] nodeIds;
  private final NodeRow[] rows;
  private final List<ShownObserver> observers = new ArrayList<>();

  private record NodeRow(
      Counter role,
      Counter incarnation,
      Counter version,
      Counter epoch,
      Counter held,
      Counter applied,
      Counter silentNs,
      Counter patienceNs,
      Counter maxGapNs,
      Counter suspected,
      Counter member) {}

  WatchdogCounters(Aeron aeron, SortedSet<Integer> ids, String group) {
    counters = new CounterSet(aeron, "hotpair watchdog", group);
    int type = CounterTypes.WATCHDOG;
    version = counters.add(type, "version");
    epoch = counters.add(type + 1, "epoch");
    primary = counters.add(type + 2, "primary node (-1 none)");
    viewChanges = counters.add(type + 3, "view changes");
    suspicions = counters.add(type + 4, "suspicions");
    falseSuspicions = counters.add(type + 5, "false suspicions");
    stalls = counters.add(type + 6, "own stalls");
    maxForceNs = counters.add(type + 7, "register force max ns");
    standsBy = counters.add(type + 10, "stands by (0: it decides)");
    wireVersion = counters.add(type + 11, "wire version (of the pair; 0: it has not begun)");
    turnedAtNs = counters.add(type + 8, "turned at ns (monotonic)");
    diskWaitsSinceNs = counters.add(type + 9, "disk waits since ns (monotonic; 0: it does not)");
    nodeIds = ids.stream().mapToInt(Integer::intValue).toArray();
    rows = new NodeRow[nodeIds.length];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = row("node " + nodeIds[i]);
    }
  }

  private NodeRow row(String node) {
    int type = CounterTypes.WATCHDOG_NODE;
    return new NodeRow(
        counters.add(
            type, node + " role (0 unknown, 1 recovering, 2 catching up, 3 hot, 4 primary)"),
        counters.add(type + 1, node + " incarnation"),
        counters.add(type + 2, node + " version"),
        counters.add(type + 3, node + " epoch"),
        counters.add(type + 4, node + " held"),
        counters.add(type + 5, node + " applied"),
        counters.add(type + 6, node + " silent ns"),
        counters.add(type + 7, node + " patience ns"),
        counters.add(type + 8, node + " silence max ns"),
        counters.add(type + 9, node + " suspected"),
        counters.add(type + 10, node + " member (1: of the view, as this process)"));
  }

  /** Shows those that only watch, too. */
  void observers(SortedSet<Integer> ids, Notices notices) {
    ids.forEach(id -> observers.add(new ShownObserver(id, counters, notices)));
  }

  void onViewChange() {
    viewChanges.incrementRelease();
  }

  void onSuspicion() {
    suspicions.incrementRelease();
  }

  void onFalseSuspicion() {
    falseSuspicions.incrementRelease();
  }

  void onStall() {
    stalls.incrementRelease();
  }

  void update(WatchdogProtocol protocol, FileRegister register, long nowNs) {
    View view = protocol.view();
    version.setRelease(view.version());
    epoch.setRelease(view.epoch());
    primary.setRelease(view.primaryId());
    maxForceNs.setRelease(register.maxForceNs());
    standsBy.setRelease(protocol.isStandingBy() ? 1 : 0);
    wireVersion.setRelease(protocol.wireVersion());
    turnedAtNs.setRelease(nowNs);
    for (int i = 0; i < rows.length; i++) {
      update(rows[i], nodeIds[i], protocol, nowNs);
    }
    for (int i = 0; i < observers.size(); i++) {
      observers.get(i).update(protocol.observers(), nowNs);
    }
  }

  private static void update(NodeRow row, int nodeId, WatchdogProtocol protocol, long nowNs) {
    NodeReport report = protocol.report(nodeId);
    row.role.setRelease(report.incarnation() == 0 ? 0 : report.role().ordinal() + 1);
    row.incarnation.setRelease(report.incarnation());
    row.version.setRelease(report.version());
    row.epoch.setRelease(report.epoch());
    row.held.setRelease(report.held());
    row.applied.setRelease(report.applied());
    row.silentNs.setRelease(protocol.silentNs(nodeId, nowNs));
    row.patienceNs.setRelease(protocol.patienceNs(nodeId, nowNs));
    row.maxGapNs.setRelease(protocol.maxGapNs(nodeId));
    row.suspected.setRelease(protocol.isSuspected(nodeId) ? 1 : 0);
    row.member.setRelease(protocol.view().names(nodeId, report.incarnation()) ? 1 : 0);
  }

  /** Shows since when the watchdog waits for its disk; for the thread that does. */
  AtomicCounter diskWaitsSinceNs() {
    return diskWaitsSinceNs;
  }

  @Override
  public void close() {
    counters.close();
  }
}
