package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.ClusterMetadata;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.RegistrationRequest;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.internal.protocol.suspicion.Suspicion;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The watchdog's rules: the arbiter that decides which nodes serve. Heartbeats, requests and the
 * time go in; views, register writes and events come out. One thread calls every method, with times
 * from one monotonic clock.
 *
 * <p>This class only dispatches. {@link WatchdogState} lists the states, {@link ActiveRole} and
 * {@link StandbyRole} contain the behavior, and {@link OperatorActions} handles operators.
 *
 * <p>After a {@link RegisterException} the register's content is unknown. Discard this object then,
 * and start again from the register.
 */
public final class WatchdogProtocol {
  private final SharedParts parts;
  private final NodeTable nodes;
  private final Suspicion suspicion;
  private final Roles roles;
  private final OperatorActions operator;
  private final LastSeenRecorder lastSeen;

  /** Starts from the register. Concludes the timings. */
  public WatchdogProtocol(
      Register register,
      Roster roster,
      ViewSender sender,
      WatchdogEvents events,
      WatchdogTimings timings,
      long nowNs) {
    timings.conclude();
    parts = SharedParts.create(register, roster, sender, events, timings, nowNs);
    nodes = parts.nodes();
    suspicion = parts.suspicion();
    parts.progress().restart(suspicion.audibleNs(nowNs), nowNs);
    lastSeen = new LastSeenRecorder(register, nodes, timings.noteIntervalNs(), nowNs);
    roles = new Roles(parts, nowNs);
    operator = new OperatorActions(parts, roles);
  }

  /** Sets the tie-breaker between equally advanced successors. The default is the lowest id. */
  public void prefer(SuccessorPreference preference) {
    roles.active().failover().prefer(preference);
  }

  /** Handles a heartbeat from a node or an observer. */
  public void onHeartbeat(NodeReport report, long nowNs) {
    NodeWatch node = nodes.find(report.nodeId());
    if (node != null) {
      parts.ballots().observe(report);
      roles.onBallot(report.registerId(), nowNs);
      roles.current().onHeartbeat(node, report, nowNs);
    } else if (report.role() == NodeRole.OBSERVER) {
      observers().onHeartbeat(report, nowNs);
    } else {
      parts.registerCheck().onUnlistedHeartbeat(report, parts.register().id(), nowNs);
    }
  }

  /** Handles a process's request to register. The process repeats it until it succeeds. */
  public void onClaim(RegistrationRequest request, long nowNs) {
    if (!request.isObserver() && nodes.find(request.nodeId()) != null) {
      suspicion.onClaim(nowNs);
      roles.onBallot(request.registerId(), nowNs);
    }
    roles.current().onClaim(request, nowNs);
  }

  /** Records the wire protocol versions that a process supports. Nodes relay those of standbys. */
  public void onSpeaks(int speakerId, long incarnation, int oldest, int newest, long nowNs) {
    roles.active().wire().onSpeaks(speakerId, incarnation, oldest, newest, nowNs);
  }

  /** Handles a node's answer to a standby: the view that it stores, and the ballot it follows. */
  public void onPromise(Promise promise, long nowNs) {
    if (nodes.find(promise.request().nodeId()) != null) {
      roles.current().onPromise(promise, nowNs);
    }
  }

  /** Handles a primary's request to add a node that has appended its Admit record (P8c). */
  public void onAdmitRequest(PeerMessage.AdmitRequest request, long nowNs) {
    roles.current().onAdmitRequest(request, nowNs);
  }

  /**
   * Handles a change of a node's liveness connection. It is only a hint that saves waiting for the
   * failure-detection timeout, and may be wrong or missing.
   */
  public void onProcess(int nodeId, long incarnation, boolean hasEnded, long nowNs) {
    NodeWatch node = nodes.find(nodeId);
    if (node != null) {
      node.onProcess(incarnation, hasEnded);
      if (hasEnded) {
        parts.events().ended(nodeId, incarnation, nowNs);
      }
    }
  }

  /** Advances time. Call it at least every {@code ownStallNs}, after all received messages. */
  public void onTick(long nowNs) {
    boolean hasNewSuspect = suspicion.onTick(view(), nowNs);
    hasNewSuspect |= parts.progress().onTick(view(), suspicion.audibleNs(nowNs), nowNs);
    roles.current().onTick(hasNewSuspect, nowNs);
    lastSeen.onTick(view(), nowNs);
    Invariants.check(roles.isActive() == state().isActive(), "the role matches the state");
  }

  /**
   * Shows what a forced promotion would do. Changes nothing.
   *
   * @param nodeId to promote, or -1 for the running node with the newest journal.
   * @throws SpentDecisionException if the watchdog is not blocked.
   * @throws IllegalArgumentException if the node is not configured.
   * @throws IllegalStateException if the node is not running, or the state is about to change.
   */
  public PromotionPlan planPromotion(int nodeId, long nowNs) {
    return operator.planPromotion(nodeId, nowNs);
  }

  /**
   * Shows which moved directories, or moved register, are waiting to be accepted. Changes nothing.
   *
   * @param nodeIds to accept; empty for everything that has moved.
   * @throws SpentDecisionException if there is nothing to accept.
   * @throws IllegalStateException if the state is about to change.
   */
  public AcceptancePlan planAcceptance(Set<Integer> nodeIds) {
    return AcceptancePlan.of(operator.requireBlocker(), nodeIds, view().version());
  }

  /** Like {@link #carryOut} for a decision from a plan, but only while the blocker persists. */
  public boolean confirm(OperatorDecision decision, long nowNs) {
    return operator.confirm(decision, nowNs);
  }

  /**
   * Carries out an operator's decision, at most once (I5).
   *
   * @return false if a forced promotion has begun and is not complete, as with {@link #force}.
   * @throws SpentDecisionException if the decision no longer applies.
   * @throws IllegalArgumentException if the node is not configured.
   * @throws IllegalStateException if the decision may apply in a moment.
   */
  public boolean carryOut(OperatorDecision decision, long nowNs) {
    return operator.carryOut(decision, nowNs);
  }

  /**
   * Makes a node the primary and only member under a new ballot, whatever is lost (P9). This
   * watchdog is the active one afterwards (I8).
   *
   * @return false if the node's process has to register first. The register was changed to allow
   *     that; call again until the result is true.
   * @throws IllegalArgumentException if the node is not configured. Nothing was changed.
   * @throws IllegalStateException if the node is not running. Nothing was changed.
   */
  public boolean force(int nodeId, long nowNs) {
    return operator.force(nodeId, nowNs);
  }

  /**
   * Switches over to another member (P11).
   *
   * @param fromId the expected primary, or -1 for any.
   * @param toId the new primary, or -1 for the most advanced hot standby.
   * @throws IllegalArgumentException if a node is not configured, or does not have that role.
   * @throws IllegalStateException if this watchdog cannot switch over now.
   */
  public void move(int fromId, int toId, long nowNs) {
    requireActive().switchOver(fromId, toId, nowNs);
  }

  /**
   * Raises the cluster's wire protocol version although some processes are down.
   *
   * @param without those processes, with one bit for each speaker id.
   * @throws IllegalArgumentException if that version is not the pending one.
   * @throws IllegalStateException if this watchdog cannot raise the version now.
   */
  public void raiseWire(int next, long without, long nowNs) {
    requireActive().wire().raise(next, without, nowNs);
  }

  private ActiveRole requireActive() {
    if (!roles.isActive()) {
      throw new IllegalStateException(OperatorTexts.NOT_ACTIVE);
    }
    return roles.active();
  }

  /** Whether the caller may idle: no node is close to its failure-detection timeout. */
  public boolean isCalm(long nowNs) {
    return suspicion.isCalm(nowNs);
  }

  /**
   * Returns whether the next tick must follow immediately, because this tick was too late to check
   * the timeouts.
   */
  public boolean isPressing(long nowNs) {
    return suspicion.isPressing(nowNs);
  }

  /** The current state. */
  public WatchdogState state() {
    return parts.machine().state();
  }

  /** The deadline of the current state, which must have one. */
  public long deadlineNs() {
    return parts.machine().deadlineNs();
  }

  /** Why the watchdog is blocked, and the remedies. */
  public Optional<Blocker> blocker() {
    return parts.machine().blocker();
  }

  /** Whether this watchdog is in one of the standby states. */
  public boolean isStandingBy() {
    return !roles.isActive();
  }

  /** The newest view that this watchdog knows of. */
  public View view() {
    return parts.view().get();
  }

  /** The cluster's wire protocol version, or 0 before the first node has registered. */
  public int wireVersion() {
    return roles.current().wireVersion();
  }

  /** The size and bound of every table that can grow (L3). */
  public List<TableSize> tableSizes() {
    Register register = parts.register();
    List<TableSize> sizes = new ArrayList<>(roles.active().tableSizes());
    if (!roles.isActive()) {
      sizes.addAll(roles.current().tableSizes());
    }
    sizes.add(
        new TableSize(
            "registrations",
            register.metadata().registrations().size(),
            ClusterMetadata.MAX_REGISTRATIONS));
    sizes.add(new TableSize("former members", register.former().size(), nodes.all().length));
    sizes.add(parts.registerCheck().tableSize());
    return sizes;
  }

  /** The observers. */
  public Observers observers() {
    return roles.active().observers();
  }

  /** A node's last heartbeat, with incarnation 0 if there was none. The object is reused. */
  public NodeReport report(int nodeId) {
    return nodes.get(nodeId).report();
  }

  /** Whether a node is suspected, or sends heartbeats without making progress. */
  public boolean isSuspected(int nodeId) {
    NodeWatch node = nodes.get(nodeId);
    return node.isSuspected() || node.isStuck();
  }

  /** The failure detector's state of a node, for reading only. */
  public NodeWatch node(int nodeId) {
    return nodes.get(nodeId);
  }
}
