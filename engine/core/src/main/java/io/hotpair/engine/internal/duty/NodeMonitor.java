package io.hotpair.engine.internal.duty;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.Registration;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.LossNotice;
import io.hotpair.engine.internal.host.TimeAheadNotice;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.internal.storage.StorageRepair;
import io.hotpair.engine.internal.storage.Upkeep;
import io.hotpair.engine.internal.threads.Activity;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.RepairTrigger;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks a node's health on the sequencing thread, and publishes it as counters and notices. */
public final class NodeMonitor {
  private static final String FSYNC_NOTICE = "fsyncTimeout";

  /**
   * The time without a heartbeat after which a member counts as silent. It is far longer than the
   * heartbeat interval. A working watchdog would have dropped the member much earlier.
   */
  private static final long SILENT_NS = 1_000_000_000;

  private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long JOIN_SAMPLE_NS = 1_000_000_000;

  private final Node node;
  private final HostClocks clocks;
  private final ClockNotices clockNotices;
  private final LossNotice lossNotice;
  private final OffsetMonitor offsets;

  /** Null if the application has its own clock, which may show any time. */
  private final TimeAheadNotice timeAhead;

  private final NodeCounters counters;
  private final Upkeep upkeep;
  private final Activity activity;
  private final RepairTrigger repair;
  private final Notices allNotices;
  private final RoleNotices notices;
  private final JoinNotices joinNotices;
  private final SlowJoinerNotice slowJoiners;
  private long nextJoinSampleNs = System.nanoTime();
  private long lastDutyNs = System.nanoTime();
  private long resumedNs = lastDutyNs;
  private long lastApplied;
  private boolean wasDiskHung;

  public NodeMonitor(
      ReplicaPlan plan,
      Node node,
      NodeStorage files,
      HostClocks clocks,
      NodeCounters counters,
      Upkeep upkeep,
      Activity activity) {
    this.activity = activity;
    this.node = node;
    this.clocks = clocks;
    this.counters = counters;
    this.upkeep = upkeep;
    allNotices = plan.log().notices();
    lossNotice = new LossNotice(plan.log().notices());
    joinNotices = new JoinNotices(plan.log().notices());
    slowJoiners =
        new SlowJoinerNotice(
            plan.log().notices(),
            plan.settings().host.topology().nodeIds(),
            plan.settings().timeouts);
    repair = StorageRepair.trigger(node, files);
    clockNotices = new ClockNotices(plan.log().notices(), clocks, plan.settings().host.topology());
    timeAhead =
        plan.application().clock() == null ? new TimeAheadNotice(plan.log().notices()) : null;
    offsets =
        new OffsetMonitor(
            plan.log().notices(),
            clocks.measured(),
            plan.settings().host.topology(),
            TimeUnit.MICROSECONDS.toNanos(plan.settings().all.getLong(Setting.CLOCK_NOTICE_US)));
    notices = new RoleNotices(plan.log().notices(), plan.settings().host.topology().watchdogs());
  }

  void onDuty(Registration registration, MediaDriverLauncher driver, long nowNs) {
    ReplicaProtocol protocol = node.protocol();
    counters.role(protocol.role().reported(), protocol.view());
    long applied = node.applied(); // first, so that a backup finds these records' outputs counted
    if (applied != lastApplied || node.isCatchingUp()) {
      lastApplied = applied;
      activity.onWork();
    }
    counters.state(node);
    node.sharedRole().progress(protocol.committed(), isMemberSilent(protocol, nowNs));
    upkeep.show(counters);
    counters.network().update(driver, nowNs);
    RepairNeededException.throwIfDue(repair, nowNs);
    if (registration.isRegistered()) {
      clockNotices.onDuty(nowNs);
      watchTime();
    }
    if (offsets.onDuty(nowNs)) {
      counters.clocks(clocks.measured());
    }
    counters.cluster(membersSilentNs(protocol, nowNs), protocol.announced(), clocks.offsetNs());
    counters.primarySilent(protocol.primarySilentNs(nowNs));
    counters.progress(
        protocol.position().held(),
        protocol.committed(),
        applied,
        protocol.watchdogSilentNs(nowNs));
    // Others only seem silent during this node's own pause, which has a notice of its own.
    if (nowNs - lastDutyNs >= PAUSE_NS) {
      resumedNs = nowNs;
    }
    lastDutyNs = nowNs;
    // A refused node has already reported the reason.
    if (!registration.isRefused() && nowNs - resumedNs >= PAUSE_NS) {
      notices.update(
          protocol.role(),
          protocol.watchdogSilentNs(nowNs),
          protocol.primarySilentNs(nowNs),
          node.applied(),
          nowNs);
    }
    watchDisk();
    lossNotice.update(node.keptRegister().kept().loss());
    watchJoin(protocol, nowNs);
    slowJoiners.onDuty(protocol, nowNs);
  }

  private void watchTime() {
    if (timeAhead != null) {
      long aheadNs = Math.max(0, node.earliestTimestampNs() - clocks.nanoTime());
      counters.timeAhead(aheadNs);
      timeAhead.onLead(aheadNs);
    }
  }

  private void watchDisk() {
    if (node.isDiskHung() && !wasDiskHung) {
      allNotices.raise(
          NoticeCode.DISK_STALLED,
          FSYNC_NOTICE,
          "An fsync has taken longer than hotpair.progress.timeout.ms, so this node has stopped its heartbeats until it ends. Check the disk, or raise that timeout.");
    } else if (!node.isDiskHung() && wasDiskHung) {
      allNotices.clear(FSYNC_NOTICE);
    }
    wasDiskHung = node.isDiskHung();
  }

  private void watchJoin(ReplicaProtocol protocol, long nowNs) {
    // A silent primary has its own notice.
    if (!node.joinProgress().isJoining()
        || protocol.primarySilentNs(nowNs) >= Notices.SETTLING_NS) {
      joinNotices.reset();
    } else if (nowNs - nextJoinSampleNs >= 0) {
      nextJoinSampleNs = nowNs + JOIN_SAMPLE_NS;
      joinNotices.onSample(node.joinProgress().sample(), nowNs);
    }
  }

  void onClose() {
    joinNotices.reset();
    slowJoiners.onClose();
  }

  /**
   * Returns whether another member of the view has stopped sending heartbeats. Returns false if
   * this node is not in the view, because such a node does not receive every member's heartbeats.
   */
  private static boolean isMemberSilent(ReplicaProtocol protocol, long nowNs) {
    if (protocol.role() != NodeRole.PRIMARY && protocol.role() != NodeRole.HOT) {
      return false;
    }
    List<Member> members = protocol.view().members();
    for (int i = 0; i < members.size(); i++) {
      int id = members.get(i).nodeId();
      if (id != protocol.self().nodeId() && protocol.peers().silentNs(id, nowNs) > SILENT_NS) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the longest silence of any other member. Returns {@link Long#MAX_VALUE} if a member has
   * a newer view, because that view may exclude this node.
   */
  private static long membersSilentNs(ReplicaProtocol protocol, long nowNs) {
    long longestNs = 0;
    List<Member> members = protocol.view().members();
    for (int i = 0; i < members.size(); i++) {
      int id = members.get(i).nodeId();
      if (id != protocol.self().nodeId()) {
        if (protocol.peers().version(id) > protocol.view().version()) {
          return Long.MAX_VALUE;
        }
        longestNs = Math.max(longestNs, protocol.peers().silentNs(id, nowNs));
      }
    }
    return longestNs;
  }
}
