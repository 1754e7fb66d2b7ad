package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.watchdog.registration.Observers;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.AdmitDecoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks the protocol's invariants. Most of them are checked after every step of a node. */
public final class Checks {
  private static final long NOBODY = -1;
  private static final int TAIL_SHOWN = 4;

  /**
   * The maximum time to wait for the timers of a user's service to finish. The wait is limited
   * because the service may schedule new timers forever.
   */
  private static final long LONGEST_TIMERS_NS = 100_000_000;

  private final SimRun sim;
  private final ReadinessCheck readiness;
  private final TimerChecks timers;
  private final LossChecks losses;
  private final OldJournal oldJournal;
  private final long[] checkedCommitted;
  private final long[] checkedApplied;
  private final Long2LongHashMap sequencerOf = new Long2LongHashMap(NOBODY);
  private final Long2ObjectHashMap<View> views = new Long2ObjectHashMap<>();

  /**
   * The processes with a history that an operator has given up. What they commit does not count.
   */
  private final Set<SimNode> abandoned = new HashSet<>();

  /** The last committed record in each directory. */
  private final Map<SimDisk, Long> committedOn = new HashMap<>();

  private long installedVersion;
  private long flippedId = NOBODY;
  private long highestBallot;
  private long highestBallotNs;
  private long firstLookNs = Long.MAX_VALUE;
  private long endOfWaiting = Long.MAX_VALUE;

  Checks(SimRun sim) {
    this.sim = sim;
    timers = new TimerChecks(sim.parameters().sizes().pipeline().ringSize());
    readiness = new ReadinessCheck(sim);
    losses = new LossChecks(sim);
    oldJournal = new OldJournal(sim);
    checkedCommitted = new long[sim.endpoints().endOfProcesses()];
    checkedApplied = new long[sim.endpoints().endOfProcesses()];
  }

  OldJournal oldJournal() {
    return oldJournal;
  }

  public LossChecks losses() {
    return losses;
  }

  void onStart(SimNode node) {
    committedOn.computeIfPresent(node.disk(), (disk, last) -> Math.min(last, disk.last()));
    checkedCommitted[node.endpoint()] = 0;
    checkedApplied[node.endpoint()] = 0;
  }

  /**
   * Checks that a view being written to the register names only incarnations that have existed, and
   * that no other view has the same version. Also checks each node that the view adds.
   */
  void onRegister(View view) {
    for (Member member : view.members()) {
      if (sim.processOf(member) == null) {
        throw new Violation("views-name-the-living", view + " names an incarnation that never was");
      }
    }
    View former = views.put(view.version(), view);
    if (former != null && !former.equals(view)) {
      throw new Violation("one-view-per-version", former + " and " + view);
    }
    View last = views.get(view.version() - 1);
    if (last != null) {
      checkAdded(last, view);
      sim.faults().onRegister(last, view);
    }
  }

  /** Checks that a node added to the newest view has appended every committed record (P8). */
  private void checkAdded(View last, View next) {
    if (next.epoch() != last.epoch() || next.version() < sim.watchdog().view().version()) {
      return;
    }
    for (Member member : next.members()) {
      SimNode node = sim.processOf(member);
      long held = node.past().maxAppended(member.incarnation(), node.disk().last());
      if (last.members().contains(member) || isAbandoned(node)) {
        continue;
      }
      if (held < sim.history().committed()) {
        throw new Violation(
            "members-hold-what-is-committed",
            member + " is added with " + held + " of " + sim.history().committed() + " records");
      }
      readiness.onAdded(member);
    }
  }

  /**
   * Forgets all views and epochs when a new register is created. The history of committed records
   * is still checked, because those records must survive.
   */
  void onNewCluster() {
    views.clear();
    sequencerOf.clear();
    installedVersion = 0;
  }

  /**
   * Gives up the history of all processes. Each counts again once it has a record of a new epoch.
   */
  public void abandonAll() {
    forgetEpochs();
    abandoned.addAll(sim.processes());
  }

  /** Makes abandoned processes count again only once they have a record of a new epoch. */
  void forgetEpochs() {
    sequencerOf.clear();
  }

  void onHistoryLost() {
    losses.onLoss();
  }

  public void abandon(SimNode node) {
    abandoned.add(node);
  }

  /**
   * Checks that a node that has truncated its journal had committed none of the removed records
   * (R3).
   */
  void onTruncated(SimNode node, long last) {
    long committed = committedOn.getOrDefault(node.disk(), 0L);
    if (isAbandoned(node) && last < committed) {
      throw new Violation(
          "acknowledged-is-set-aside",
          node.name() + " has destroyed its committed records " + (last + 1) + " to " + committed);
    }
  }

  public void choose(SimNode node) {
    abandoned.remove(node);
    onStart(node);
  }

  /** Returns whether the process has yet to join the history that an operator has chosen. */
  public boolean isAbandoned(SimNode node) {
    return abandoned.contains(node);
  }

  void onFlippedBit(int nodeId) {
    flippedId = nodeId;
  }

  /** Stays true after a restart, because heartbeats of the corrupt process may arrive late. */
  boolean hasHadFlippedBit(int nodeId) {
    return nodeId == flippedId;
  }

  /** Records that a standby watchdog has asked the nodes for their promises. */
  void onBallot(long ballot) {
    if (ballot > highestBallot) {
      highestBallot = ballot;
      highestBallotNs = sim.nowNs();
    }
  }

  public long highestBallot() {
    return highestBallot;
  }

  /** Returns the time at which the highest ballot was first sent. */
  public long highestBallotNs() {
    return highestBallotNs;
  }

  /** Checks that the primary never asks to add an observer, which must not delay commits (P12). */
  void onAdmitRequest(Frame frame) {
    PeerMessage.AdmitRequest request =
        (PeerMessage.AdmitRequest)
            PeerFrame.decode(
                frame.templateId(), frame.buffer(), MessageHeaderDecoder.ENCODED_LENGTH);
    if (request.newcomer().nodeId() >= sim.parameters().nodes()) {
      throw new Violation("observers-do-not-count", request + " is about an observer");
    }
  }

  /**
   * Checks that a view that a node has installed has the same epoch as the granted view of that
   * version.
   */
  void onViewInstalled(SimNode node, View view) {
    SimNode primary =
        sim.processOf(new Member(view.primaryId(), view.incarnationOf(view.primaryId())));
    if (isAbandoned(primary) && !isAbandoned(node) && isInChosenHistory(node)) {
      throw new Violation(
          "only-the-stated-loss", node.name() + " follows the abandoned primary of " + view);
    }
    View granted = views.get(view.version());
    if (granted != null && granted.epoch() != view.epoch()) {
      throw new Violation("one-view-per-version", node.name() + " adopted " + view);
    }
  }

  private boolean isInChosenHistory(SimNode node) {
    return sequencerOf.containsKey(node.journal().epochs().lastEpoch());
  }

  /** Checks what a node has published. A process that dies in its first cycle has no role yet. */
  void afterDutyCycle(SimNode node) {
    SharedRole.Membership published = node.pipeline().sharedRole().membership();
    if (node.isObserver() != (published.role() == NodeRole.OBSERVER)) {
      throw new Violation("observers-do-not-count", node.name() + " publishes " + published);
    }
    if (!node.isObserver()) {
      sim.outgoingLink().ifPresent(link -> link.checkHold(node));
    }
  }

  void afterStep(SimNode node) {
    node.past().onFsynced(node.disk().forced());
    if (isAbandoned(node)) {
      if (!isInChosenHistory(node)) {
        return;
      }
      choose(node);
    }
    int id = node.endpoint();
    ReplicaProtocol protocol = node.protocol();
    if (protocol.view().names(node.id(), node.incarnation())) {
      // This also covers a step in which the node crashed before it reported the new view.
      installedVersion = Math.max(installedVersion, protocol.settledVersion());
    }
    long committed = protocol.committed();
    if (committed < checkedCommitted[id]) {
      throw new Violation("committed-stays", node.name() + " takes back a commit");
    }
    if (committed > node.disk().last()) {
      throw new Violation(
          "committed-is-held",
          node.name() + " holds " + node.disk().last() + ", and has committed " + committed);
    }
    SimLink link = sim.incomingLink().orElse(null);
    long from = Math.max(checkedCommitted[id] + 1, node.disk().first());
    for (long sequence = from; sequence <= committed; sequence++) {
      boolean isNew = sequence > sim.history().committed();
      sim.history().onCommitted(node.name(), sequence, node.disk().digest(sequence));
      if (isNew) {
        sim.history().checkCloseReason(node.name(), node.disk().bytes(sequence));
        timers.onCommitted(node.disk().bytes(sequence));
        losses.onCommitted(node.disk().bytes(sequence));
        oldJournal.onCommitted(node.disk().bytes(sequence));
        sim.closedSessions().onCommitted(node.disk().bytes(sequence));
      }
      if (isNew && link != null) {
        link.checks().onCommitted(node.disk(), sequence);
      }
    }
    if (link != null && !node.isObserver()) {
      link.checks().onDurable(Math.min(committed, node.disk().forced()));
    }
    if (committed > checkedCommitted[id]) {
      checkHolds(node, committed);
      node.durabilityChecks().onCommitted(committed);
      sim.event(node.name(), "has committed #", committed);
    }
    checkedCommitted[id] = committed;
    committedOn.merge(node.disk(), committed, Math::max);
    long applied = node.pipeline().applied();
    if (applied > committed || applied < checkedApplied[id]) {
      throw new Violation(
          "applied-is-committed",
          node.name() + " has applied " + applied + ", and committed " + committed);
    }
    checkedApplied[id] = applied;
    readiness.afterStep(node);
    if (protocol.isSequencing()) {
      long who = node.incarnation() * sim.endpoints().endOfProcesses() + id;
      long former = sequencerOf.put(protocol.view().epoch(), who);
      if (former != NOBODY && former != who) {
        throw new Violation(
            "one-sequencer-per-epoch",
            node.name() + " sequences in epoch " + protocol.view().epoch() + " as another did");
      }
    }
  }

  /**
   * Checks that every member of the newest view has appended all committed records (P5), and has
   * fsynced them if its durability is forced (D1).
   */
  private void checkHolds(SimNode node, long committed) {
    View view = sim.watchdog().view();
    if (view.version() != node.protocol().view().version()) {
      return;
    }
    for (Member member : view.members()) {
      SimNode process = sim.processOf(member);
      long held = process.past().maxAppended(member.incarnation(), process.disk().last());
      boolean isMember = view.names(node.id(), node.incarnation());
      if (isMember && held < committed) {
        throw new Violation(
            "committed-is-held-by-all",
            node.name() + " has committed " + committed + ", but " + member + " held only " + held);
      }
      long fsynced = process.past().maxFsynced(member.incarnation());
      Durability mode = process.past().durabilityOf(member.incarnation());
      if (isMember && mode == Durability.FORCED && fsynced < committed) {
        throw new Violation(
            "committed-is-fsynced",
            node.name()
                + " has committed "
                + committed
                + ", but "
                + member
                + " fsynced only "
                + fsynced);
      }
    }
  }

  /**
   * Returns whether the simulator may cut the power of the node's host now. The simulator avoids a
   * power failure that would lose committed records even in a correct cluster.
   *
   * <p>A power failure is safe in any of these cases:
   *
   * <ul>
   *   <li>The node fsyncs every record.
   *   <li>A member on another host has lost no records.
   *   <li>The durability mode is {@code FORCED_WHEN_ALONE}, and the node has fsynced for a view in
   *       which it is the only member.
   * </ul>
   *
   * <p>"Member" refers to the newest view. Until a node has installed that view, the members of the
   * last installed view count too. A node that was removed earlier does not count, even if the
   * register still lists it, because records have since been committed without that node.
   */
  boolean mayLosePower(SimNode node) {
    Durability durability = node.durability();
    if (durability == Durability.FORCED) {
      return true;
    }
    View view = sim.watchdog().view();
    if (hasIntactOther(node, view.members())
        || (installedVersion < view.version() && hasIntactOther(node, lastInstalled().members()))) {
      return true;
    }
    return durability == Durability.FORCED_WHEN_ALONE
        && node.isUp()
        && view.members().size() == 1
        && view.names(node.id(), node.incarnation())
        && node.protocol().settledVersion() == view.version();
  }

  /** Returns whether a member on another host still has every committed record. */
  boolean hasIntactOther(SimNode node) {
    return hasIntactOther(node, sim.watchdog().view().members());
  }

  private View lastInstalled() {
    View taken = views.get(installedVersion);
    return taken == null ? View.NONE : taken;
  }

  private boolean hasIntactOther(SimNode node, List<Member> members) {
    for (Member member : members) {
      SimNode other = sim.processOf(member);
      boolean isElsewhere = other.disk().host() != node.disk().host();
      if (isElsewhere && !other.past().hasLostRecordsSince(member.incarnation())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether every node of the active site is a running member that has installed the
   * current view.
   */
  public boolean isRedundant() {
    View view = sim.watchdog().view();
    for (Member member : view.members()) {
      SimNode node = sim.processOf(member);
      boolean isHot =
          node.isUp()
              && node.incarnation() == member.incarnation()
              && node.protocol().view().equals(view)
              && (node.protocol().role() == NodeRole.HOT
                  || node.protocol().role() == NodeRole.PRIMARY);
      if (!isHot) {
        return false;
      }
    }
    Sites sites = sim.parameters().sites();
    SiteState state = sim.watchdog().register().metadata().siteState();
    return !state.isUnderWay()
        && view.members().size()
            == (sites.exist() ? sites.active(view, state).nodeCount() : sim.parameters().nodes());
  }

  /**
   * Returns whether all nodes are members and have caught up, and every client has received its
   * answers.
   */
  boolean hasRecovered() {
    return hasRecoveredButForSubscribers() && areSubscribersCaughtUp();
  }

  boolean hasRecoveredButForSubscribers() {
    View view = sim.watchdog().view();
    long end = sim.history().committed();
    firstLookNs = Math.min(firstLookNs, sim.nowNs());
    if (sim.userService().isPresent() && sim.nowNs() - firstLookNs > LONGEST_TIMERS_NS) {
      endOfWaiting = Math.min(endOfWaiting, end);
    }
    if (!isRedundant()) {
      return false;
    }
    for (Member member : view.members()) {
      SimNode node = sim.processOf(member);
      boolean isAtRest =
          node.disk().last() == end
              && node.pipeline().replicated().timers().size() == 0
              && node.pipeline().isIdle();
      boolean isGoingOn = node.pipeline().applied() >= endOfWaiting;
      if (!(isAtRest || isGoingOn) || !isCaughtUp(node, end) || !node.embedded().isIdle()) {
        return false;
      }
    }
    for (SimNode process : sim.processes()) {
      if (process.isObserver()
          && !process.isEnded()
          && !(process.isUp() && isCaughtUp(process, end) && isShown(process))) {
        return false;
      }
    }
    long inactive = sim.parameters().sites().inactiveNodes(view, SiteState.STEADY);
    for (int id = 0; id < sim.parameters().nodes(); id++) {
      if ((inactive >>> id & 1) != 0 && !isFollowing(id, view, end)) {
        return false;
      }
    }
    return Arrays.stream(sim.clients()).allMatch(ClientProcess::isIdle);
  }

  private boolean areSubscribersCaughtUp() {
    View view = sim.watchdog().view();
    OutputStreams outputs =
        sim.processOf(view.members().get(0)).pipeline().replicated().outputStreams();
    for (ClientProcess client : sim.clients()) {
      OutputConsumer subscriber = client.subscriber();
      long last = outputs == null ? 0 : outputs.lastNumber(subscriber.streamId());
      if (subscriber.number() != last) {
        return false;
      }
    }
    return true;
  }

  private boolean isFollowing(int nodeId, View view, long end) {
    return sim.processes().stream()
        .anyMatch(node ->
            node.id() == nodeId
                && node.isUp()
                && node.protocol().view().equals(view)
                && isCaughtUp(node, end));
  }

  /**
   * Returns whether the node has applied all records up to {@code end}. If a user's service keeps
   * scheduling timers, the node only has to reach the sequence at which the wait for timers ended.
   */
  private boolean isCaughtUp(SimNode node, long end) {
    return node.pipeline().applied() >= Math.min(end, endOfWaiting);
  }

  /** Returns whether {@code hotpair status} would show the observer's process as running. */
  private boolean isShown(SimNode observer) {
    SimWatchdog watchdog = sim.watchdog();
    Observers observers = watchdog.protocol().observers();
    return observers.silentNs(observer.id(), watchdog.monotonicNs())
            < RunParameters.TAKEOVER_TIMEOUT_NS
        && observers.report(observer.id()).incarnation() == observer.incarnation();
  }

  /** Describes the state of the nodes and clients for a failure message. */
  public String describeState() {
    StringBuilder text = new StringBuilder();
    View view = sim.watchdog().view();
    text.append("history ").append(sim.history().committed()).append(", register ").append(view);
    for (SimNode node : sim.processes()) {
      text.append("; ").append(node.name());
      if (!node.isUp()) {
        text.append(" down");
        continue;
      }
      ReplicaProtocol protocol = node.protocol();
      text.append(" #").append(node.incarnation()).append(' ').append(protocol.role());
      text.append(" version ").append(protocol.view().version());
      text.append(" last epoch ").append(node.journal().epochs().lastEpoch());
      text.append(" appended ").append(node.disk().last());
      text.append(" committed ").append(protocol.committed());
      text.append(" applied ").append(node.pipeline().applied());
      text.append(" outputs ").append(node.disk().outputs().last());
      text.append(" uncommitted").append(tail(node));
      text.append(" timers ").append(node.pipeline().replicated().timers().size());
    }
    for (ClientProcess client : sim.clients()) {
      text.append("; ").append(client);
    }
    return text.toString();
  }

  private static String tail(SimNode node) {
    StringBuilder text = new StringBuilder(" [");
    RecordFlyweight record = new RecordFlyweight();
    long first = Math.max(node.disk().first(), node.disk().last() - TAIL_SHOWN + 1);
    for (long at = Math.max(first, node.protocol().committed() + 1);
        at <= node.disk().last();
        at++) {
      byte[] bytes = node.disk().bytes(at);
      record.wrap(new UnsafeBuffer(bytes), 0, bytes.length);
      text.append(at).append(':').append(record.kind()).append('@').append(record.epoch());
      if (record.kind() == RecordKind.ADMIT || record.kind() == RecordKind.CANCEL_ADMIT) {
        AdmitDecoder admit =
            new AdmitDecoder()
                .wrap(
                    new UnsafeBuffer(bytes),
                    record.payloadOffset(),
                    AdmitDecoder.BLOCK_LENGTH,
                    AdmitDecoder.SCHEMA_VERSION);
        text.append('(')
            .append(admit.nodeId())
            .append('#')
            .append(admit.incarnation())
            .append(" v")
            .append(admit.version())
            .append(')');
      }
      text.append(' ');
    }
    return text.append(']').toString();
  }

  /**
   * Checks that no frame was invalid, and that some journal still reaches the last acknowledged
   * operation.
   */
  void atEnd() {
    FrameRejections rejections = sim.rejections();
    if (rejections.total() > rejections.count(FrameRejections.Reason.CLUSTER)) {
      throw new Violation("frames-are-valid", rejections.toString());
    }
    long longest = 0;
    for (SimNode node : sim.processes()) {
      if (!node.isObserver()) {
        longest = Math.max(longest, node.disk().last());
      }
    }
    if (longest < sim.history().lastAnswered()) {
      throw new Violation(
          "answered-stays",
          "the journals end at "
              + longest
              + ", answered was up to "
              + sim.history().lastAnswered());
    }
  }
}
