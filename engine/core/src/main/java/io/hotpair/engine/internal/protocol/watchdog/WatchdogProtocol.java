package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.internal.protocol.suspicion.Progress;
import io.hotpair.engine.internal.protocol.suspicion.Suspicion;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * The watchdog: decides which node carries on. Heartbeats, requests and the time go in; views to
 * tell, register writes and events come out. One thread calls everything; the times that are passed
 * in are of one monotonic clock and never decrease.
 *
 * <p>There is one change of view at a time: a decision is forced into the register before it is
 * told, and the next one is judged from there. A {@link RegisterException} leaves it unknown what
 * the register holds: throw this object away then, and begin again from the register.
 */
public final class WatchdogProtocol {
  private final Register register;
  private final WatchdogEvents events;
  private final NodeTable nodes;
  private final Suspicion suspicion;
  private final Progress progress;
  private final FirstStart firstStart;
  private final RestartEpoch restartEpoch;
  private final Survivors survivors;
  private final ViewTeller teller;
  private final Precedence precedence;
  private final Fencing fencing;
  private final Observers observers;
  private final Takeover takeover;
  private final WireRule wire;
  private final Notes notes;
  private final ViewSender sender;
  private final RegisterCheck registerCheck;
  private View view;
  private long unchangedSince;
  private long grantedAtNs = NodeWatch.NEVER;
  private Verdict verdict = Verdict.NOT_YET;

  /** A node that an operator has forced, and that has to be let in first; -1 for none. */
  private int beingForcedId = -1;

  /** A node whose directory a forced promotion has accepted, until the next view; -1 for none. */
  private int acceptedByForceId = -1;

  /** Nobody is heard yet. The timings are concluded here. */
  public WatchdogProtocol(
      Register register,
      Roster roster,
      ViewSender sender,
      WatchdogEvents events,
      WatchdogTimings timings,
      long nowNs) {
    this.register = register;
    this.sender = sender;
    this.events = events;
    timings.conclude();
    nodes = new NodeTable(register.nodeIds(), timings, nowNs);
    suspicion = new Suspicion(nodes, timings, events, nowNs);
    progress = new Progress(nodes, timings, events);
    firstStart = new FirstStart(nodes);
    restartEpoch = new RestartEpoch(register);
    ColdStart coldStart = new ColdStart(nodes, new RestartCheck(register), restartEpoch);
    survivors = new Survivors(nodes, coldStart, timings.endedPatienceNs());
    precedence = new Precedence(register);
    wire = new WireRule(register, roster, events, timings, nowNs);
    fencing = new Fencing(register, nodes, precedence, wire, timings);
    observers = new Observers(register, fencing, this::tell, events, timings);
    takeover = new Takeover(register, roster, sender, timings);
    notes = new Notes(register, nodes, timings.noteIntervalNs(), nowNs);
    registerCheck = new RegisterCheck(nodes, events);
    teller = new ViewTeller(nodes, this::tell, events, timings);
    view = register.read();
    unchangedSince = view.version();
    progress.restart(suspicion.audibleNs(nowNs), nowNs);
    if (register.id() == 0) {
      // No advice yet: the nodes have not been asked, and they usually have all that is needed.
      standBy(
          Takeover.unknown(register),
          "the register is empty: asking the nodes for their view",
          nowNs);
    } else if (register.isMoved()) {
      standBy(Takeover.unknown(register), nowNs);
    } else if (takeover.objectionToBuild() != null) {
      // The version may have risen under another watchdog: then the nodes say so.
      standBy(Verdict.refuse(takeover.objectionToBuild()), nowNs);
    }
  }

  /**
   * Sets who is to take over of those that hold equally much, by default the one with the lowest
   * id, and who is not to be made primary on purpose.
   */
  public void prefer(SuccessorPreference preference) {
    survivors.prefer(preference);
  }

  /** Who stands by must not pass for the one that decides, not even as a sign of life. */
  private void tell(View told, int nodeId, long incarnation) {
    if (!takeover.isStandingBy()) {
      sender.tell(told, nodeId, incarnation);
    }
  }

  public void onHeartbeat(NodeReport report, long nowNs) {
    NodeWatch node = nodes.find(report.nodeId());
    if (node == null) {
      if (report.role() == NodeRole.OBSERVER) {
        observers.onHeartbeat(report, nowNs);
      } else {
        registerCheck.onUnlistedHeartbeat(report, register.id(), nowNs);
      }
      return;
    }
    takeover.onReport(report);
    if (report.registerId() > register.id() && !takeover.isStandingBy()) {
      giveWay(nowNs);
    }
    if (takeover.isStandingBy()) {
      suspicion.onReport(node, report, view, nowNs);
      return;
    }
    boolean wasQuiet = verdict.kind() == Verdict.Kind.KEEP && !node.isSuspected();
    long incarnation = node.report().incarnation();
    if (!precedence.isHeard(node, report.incarnation(), view, nowNs)
        || !suspicion.onReport(node, report, view, nowNs)) {
      return;
    }
    teller.onReport(node, view, nowNs);
    if (FormerMembers.isTakenUp(view, report) && !register.former().isEmpty()) {
      register.forgetFormer();
    }
    boolean isNewIncarnation = report.incarnation() != incarnation;
    View before = view;
    if (!wasQuiet || isNewIncarnation || RegisterCheck.isAhead(report, view)) {
      decide(nowNs);
    }
    if (isNewIncarnation && view == before) {
      teller.tell(node, view, nowNs);
    }
  }

  /** A process asks to be let in as a node. It asks again until it is. */
  public void onClaim(Claim claim, long nowNs) {
    boolean isOfNode = !claim.isObserver() && nodes.find(claim.nodeId()) != null;
    if (isOfNode) {
      suspicion.onClaim(nowNs);
    }
    if (isOfNode && claim.registerId() > register.id() && !takeover.isStandingBy()) {
      giveWay(nowNs); // also of one whose promise came to nothing
    }
    String why = verdict.whyNobodyServes();
    if (!takeover.isStandingBy() || claim.nodeId() == beingForcedId) {
      answer(claim, why, nowNs);
    } else if (claim.incarnation() == 0 && !why.isEmpty() && !fencing.hasLetIn(claim)) {
      sender.answer(claim, fencing.welcome(0, why));
    }
  }

  /** As the watchdog that decides; with the reason why nobody serves, if so. */
  private void answer(Claim claim, String whyNobodyServes, long nowNs) {
    if (claim.isObserver()) {
      sender.answer(claim, observers.answer(claim, view, nowNs));
    } else if (nodes.find(claim.nodeId()) == null) {
      registerCheck.onUnlisted(claim.nodeId(), 0, nowNs);
      if (claim.incarnation() == 0) { // who was let in once may be right, and this list wrong
        sender.answer(claim, fencing.turnAway(claim, view, nowNs));
      }
    } else if (claim.incarnation() == 0) {
      sender.answer(claim, letIn(claim, nowNs));
    } else {
      Welcome answer = fencing.know(claim, view, nowNs);
      if (answer != null) {
        sender.answer(claim, answer.whileWaiting(whyNobodyServes));
      }
    }
  }

  private Welcome letIn(Claim claim, long nowNs) {
    long last = register.ledger().lastIncarnation();
    Welcome answer = fencing.answer(claim, view, nowNs);
    if (answer.incarnation() > last) {
      events.letIn(claim.nodeId(), answer.incarnation(), claim.home().label(), nowNs);
    } else if (!answer.isLetIn()) {
      events.turnedAway(claim.nodeId(), answer.reason(), nowNs);
    }
    return answer;
  }

  /** A process says which versions of the wire it speaks; for a watchdog a node does. */
  public void onSpeaks(int speakerId, long incarnation, int oldest, int newest, long nowNs) {
    wire.onSpeaks(speakerId, incarnation, oldest, newest, nowNs);
  }

  /** A process says what it keeps of the register, and whom it follows. */
  public void onPromise(Promise promise, long nowNs) {
    if (takeover.isStandingBy() && nodes.find(promise.claim().nodeId()) != null) {
      takeover.onPromise(promise, nowNs);
    }
  }

  /**
   * A primary asks to admit a newcomer that holds its Admit record (P8 c). A request of another
   * than the current primary, or for another than the current version, changes nothing; the asking
   * node is told the current view.
   */
  public void onAdmitRequest(PeerMessage.AdmitRequest request, long nowNs) {
    Member from = request.from();
    NodeWatch node = nodes.find(from.nodeId());
    if (node == null
        || node.report().incarnation() != from.incarnation()
        || takeover.isStandingBy()) {
      return;
    }
    boolean isOfNow =
        request.version() == view.version()
            && from.nodeId() == view.primaryId()
            && view.names(from.nodeId(), from.incarnation())
            && verdict.kind() != Verdict.Kind.REFUSE;
    if (isOfNow) {
      Member newcomer = request.newcomer();
      NodeWatch watch = nodes.find(newcomer.nodeId());
      grant(AdmissionRule.answer(view, newcomer, watch, register.id(), nowNs), nowNs);
    } else {
      teller.tell(node, view, nowNs);
    }
  }

  /**
   * The system on which a node runs says whether its process has ended: a hint, so that its silence
   * need not be waited for. It may be wrong, and it may be missing.
   */
  public void onProcess(int nodeId, long incarnation, boolean hasEnded, long nowNs) {
    NodeWatch node = nodes.find(nodeId);
    if (node != null) {
      node.onProcess(incarnation, hasEnded);
      if (hasEnded) {
        events.ended(nodeId, incarnation, nowNs);
      }
    }
  }

  /**
   * Time passes. To be called at least every {@code ownStallNs}, after all that has arrived was
   * passed in.
   */
  public void onTick(long nowNs) {
    boolean isNew = suspicion.onTick(view, nowNs);
    isNew |= progress.onTick(view, suspicion.audibleNs(nowNs), nowNs);
    if (takeover.isStandingBy()) {
      Takeover.Found found = takeover.onTick(registerCheck.find(view), nowNs);
      note(takeover.isDecidedElsewhere() ? Verdict.KEEP : takeover.verdict(), nowNs);
      View newest = takeover.newest(view);
      unchangedSince = newest == view ? unchangedSince : newest.version();
      view = newest;
      if (found != null) {
        goOn(found, GrantReason.TAKEN_OVER, nowNs);
      }
    } else if (isNew) {
      decide(nowNs);
    }
    if (!takeover.isStandingBy()) {
      wire.onTick(nowNs);
    }
    teller.onTick(view, nowNs);
    notes.onTick(view, nowNs);
    observers.onTick(view, nowNs);
  }

  /**
   * Carries out what an operator decided, which counts once.
   *
   * @return false if a forced promotion has begun and is not complete, as with {@link #force}.
   * @throws SpentDecisionException if it counts no longer, or nothing waits for it.
   * @throws IllegalArgumentException if the node is not configured.
   * @throws IllegalStateException if it cannot be carried out yet: say it again in a moment.
   */
  public boolean carryOut(OperatorDecision decision, long nowNs) {
    takeover.checkThatNobodyElseDecides(decision, nowNs);
    boolean isUnderWay =
        decision.kind() == OperatorDecision.Kind.FORCE && decision.nodeId() == beingForcedId;
    if (!isUnderWay && takeover.isStandingBy() && decision.version() > view.version()) {
      throw new IllegalStateException(
          "no node that is heard has kept version "
              + decision.version()
              + ": start the nodes, or give the version that this watchdog names");
    }
    boolean isServed = isServed(nowNs);
    if (!isUnderWay) {
      DecisionRule.check(
          decision, unchangedSince, view, takeover.forcedNodeId(), isServed, verdict.isWaiting());
    }
    switch (decision.kind()) {
      case ACCEPT -> {
        if (takeover.isStandingBy()) {
          takeover.accept(decision.nodeId(), nowNs);
        } else {
          fencing.accept(decision.nodeId());
        }
      }
      case ACCEPT_REGISTER -> takeover.urge();
      case FORCE -> {
        if (!force(decision.nodeId(), nowNs)) {
          return false;
        }
        if (decision.version() == OperatorDecision.UNNAMED) {
          register.keep(register.ledger().forced(decision.nodeId()));
        }
      }
    }
    return true;
  }

  private boolean isServed(long nowNs) {
    return view.version() > 0
        && nodes.get(view.primaryId()).isAlive(view.incarnationOf(view.primaryId()), nowNs);
  }

  /**
   * Makes a node primary alone, with a higher epoch, because an operator says so now (P9). What no
   * longer counts then is told as an event. This register is the one that counts from then on, also
   * if another one did until now (I8).
   *
   * @return false if the node's process has to register first. The register was changed to allow
   *     that; call again until the result is true.
   * @throws IllegalArgumentException if the node is not configured. Nothing was changed.
   * @throws IllegalStateException if the node sends no heartbeats. Nothing was changed.
   */
  public boolean force(int nodeId, long nowNs) {
    NodeWatch node = nodes.get(nodeId);
    if (!node.isAlive(node.report().incarnation(), nowNs)) {
      registerForForce(nodeId, nowNs);
      return false;
    }
    String loss = ForceRule.whatMayBeLost(nodes, node);
    Member primary = new Member(nodeId, node.report().incarnation());
    goOn(takeover.forced(primary, nowNs), GrantReason.FORCED, nowNs);
    events.forced(view, loss, nowNs);
    return true;
  }

  /** Clears the way for a process that is running, but that no watchdog would register. */
  private void registerForForce(int nodeId, long nowNs) {
    if (takeover.isStandingBy() && takeover.isThere(nodeId, nowNs)) {
      goOn(takeover.forced(null, nowNs), GrantReason.FORCED, nowNs);
      beingForcedId = nodeId;
    } else if (fencing.isWaiting(nodeId)) {
      fencing.accept(nodeId);
      acceptedByForceId = nodeId;
    } else if (nodeId != beingForcedId && nodeId != acceptedByForceId) {
      throw new IllegalStateException(
          "node " + nodeId + " is not heard: start it before it is forced");
    }
  }

  /**
   * Makes another member primary while all live (P11): away from a node, -1 for whichever is
   * primary, and to a node, -1 for the one that holds most.
   *
   * @throws IllegalArgumentException if a node is not configured, or the primary is the right one.
   * @throws IllegalStateException if it cannot be done now or here, with the reason.
   */
  public void move(int fromId, int toId, long nowNs) {
    if (takeover.isStandingBy()) {
      throw new IllegalStateException("this watchdog stands by: move it where the other one runs");
    }
    Verdict now = judge(nowNs);
    if (now.kind() != Verdict.Kind.KEEP) {
      throw new IllegalStateException(
          now.why().isEmpty() ? "a node is being judged: try again in a moment" : now.why());
    }
    if (fromId >= 0 && nodes.get(fromId).nodeId() != view.primaryId()) {
      throw new IllegalArgumentException(
          "node " + fromId + " is not primary: node " + view.primaryId() + " is");
    }
    if (!grant(MoveRule.judge(view, nodes, survivors, toId, nowNs), nowNs)) {
      throw new IllegalStateException(
          "another watchdog moved the register to version " + view.version() + ": look again");
    }
  }

  /**
   * Raises the pair's version of the wire because an operator says so, without the processes named,
   * one bit for each speaker's id.
   *
   * @throws IllegalArgumentException if that version is not the one that waits.
   * @throws IllegalStateException if it cannot be done now or here, with the reason.
   */
  public void raiseWire(int next, long without, long nowNs) {
    if (takeover.isStandingBy()) {
      throw new IllegalStateException("this watchdog stands by: say it where the other one runs");
    }
    wire.raise(next, without, nowNs);
  }

  /** A node follows a higher ballot, which is no cause for concern while the nodes keep a view. */
  private void giveWay(long nowNs) {
    standBy(Takeover.passedOver(register), "", nowNs);
  }

  private void standBy(Verdict refusal, long nowNs) {
    standBy(refusal, refusal.why(), nowNs);
  }

  private void standBy(Verdict withoutAnswers, String why, long nowNs) {
    takeover.standBy(withoutAnswers, nowNs);
    wire.standBy();
    events.standsBy(why, nowNs);
  }

  /** This register takes the place of every other one. */
  private void goOn(Takeover.Found found, GrantReason why, long nowNs) {
    register.takeOver(
        found.registerId(), found.clusterId(), found.view(), found.former(), found.ledger());
    takeover.end();
    restartEpoch.onIssued();
    fencing.startAnew();
    goBy(found.view(), nowNs);
    if (view.version() > 0) {
      events.granted(view, why, view.primaryId(), nowNs);
    }
    note(Verdict.KEEP, nowNs);
    verdict = Verdict.NOT_YET;
  }

  private void decide(long nowNs) {
    Verdict next = judge(nowNs);
    if (next.kind() == Verdict.Kind.GRANT) {
      grant(next, nowNs);
    } else {
      note(next, nowNs);
    }
  }

  private Verdict judge(long nowNs) {
    if (takeover.isStandingBy()) {
      return takeover.verdict();
    }
    NodeReport ahead = registerCheck.find(view);
    if (ahead != null && register.read().version() > view.version()) {
      goBy(register.read(), nowNs);
      events.registerMoved(view, nowNs);
      return Verdict.NOT_YET;
    }
    if (ahead != null) {
      Verdict first =
          view.version() == 0 ? firstStart.judge(register.id(), nowNs) : Verdict.NOT_YET;
      boolean isRefused = first.kind() == Verdict.Kind.REFUSE;
      standBy(isRefused ? first : RegisterCheck.refusal(ahead, view), nowNs);
      return takeover.verdict();
    }
    return view.version() == 0
        ? firstStart.judge(register.id(), nowNs)
        : survivors.judge(view, register.former(), grantedAtNs, nowNs);
  }

  private boolean grant(Verdict next, long nowNs) {
    List<Member> former = FormerMembers.after(view, register.former(), next.next());
    boolean isKept = register.compareAndSet(view.version(), next.next(), former);
    if (isKept) {
      if (next.next().epoch() != view.epoch()) {
        restartEpoch.onIssued();
      }
      view = next.next();
      grantedAtNs = nowNs;
      unchangedSince = next.reason() == GrantReason.ROLL_CALL ? unchangedSince : view.version();
      onNewView(nowNs);
      if (next.reason() == GrantReason.ADMITTED) {
        suspicion.onAdmitted(nowNs);
      }
      events.granted(view, next.reason(), next.nodeId(), nowNs);
      note(Verdict.KEEP, nowNs);
    } else {
      goBy(register.read(), nowNs);
      events.registerMoved(view, nowNs);
    }
    // What else there is to decide is judged from the new view, at the next sign of life.
    verdict = Verdict.NOT_YET;
    return isKept;
  }

  /** A view that does not follow from the one before by this watchdog's own judgement. */
  private void goBy(View found, long nowNs) {
    view = found;
    unchangedSince = view.version();
    grantedAtNs = NodeWatch.NEVER;
    onNewView(nowNs);
  }

  private void onNewView(long nowNs) {
    beingForcedId = -1;
    acceptedByForceId = -1;
    teller.tellAll(view, nowNs);
    sender.flush();
    progress.restart(suspicion.audibleNs(nowNs), nowNs);
  }

  private void note(Verdict next, long nowNs) {
    if (next.isWaiting() && !next.equals(verdict)) {
      if (next.kind() == Verdict.Kind.WAIT) {
        events.waitingFor(next.waitingFor(), next.why(), nowNs);
      } else {
        events.refused(next.why(), nowNs);
      }
    }
    boolean wasTold = verdict.isWaiting();
    if (wasTold && next.kind() == Verdict.Kind.KEEP) {
      events.resumed(nowNs);
    }
    boolean isUndecided = wasTold && next.kind() == Verdict.Kind.NOT_YET;
    verdict = isUndecided ? verdict : next;
  }

  /**
   * Whether the next look may wait for a moment: each node that is heard at all was heard within
   * half of {@code patienceFloorNs}.
   */
  public boolean isCalm(long nowNs) {
    return suspicion.isCalm(nowNs);
  }

  /** Whether the next look is to follow at once: this one came too late to judge a silence. */
  public boolean isPressing(long nowNs) {
    return suspicion.isPressing(nowNs);
  }

  /** Whether another watchdog decides, or is to be followed by this one. */
  public boolean isStandingBy() {
    return takeover.isStandingBy();
  }

  /** The view in force, as far as this watchdog knows. */
  public View view() {
    return view;
  }

  /** The pair's version of the wire, as far as this watchdog knows; 0 before the pair begins. */
  public int wireVersion() {
    return takeover.isStandingBy() ? takeover.wireVersion() : register.ledger().wireVersion();
  }

  /** Those that only watch. */
  public Observers observers() {
    return observers;
  }

  /** What was last heard of a node, not to be kept; with incarnation 0 if it was never heard. */
  public NodeReport report(int nodeId) {
    return nodes.get(nodeId).report();
  }

  /** Whether a node is suspected, or beats without moving. */
  public boolean isSuspected(int nodeId) {
    NodeWatch node = nodes.get(nodeId);
    return node.isSuspected() || node.isStuck();
  }

  /** All that is known of a node, to be read only. */
  public NodeWatch node(int nodeId) {
    return nodes.get(nodeId);
  }
}
