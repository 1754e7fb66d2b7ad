package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Registers node processes (I1, I3, I4). A process takes part only with an incarnation from here,
 * and a later incarnation is taken as proof that the node's earlier process is dead. So a process
 * that replaces one that could still serve must hold the lock of the very same directory.
 */
final class Registrar {
  /** How many registered processes of a node are remembered until their first heartbeat. */
  private static final int MAX_UNHEARD = 4;

  private final Register register;
  private final NodeTable nodes;
  private final ProcessPrecedence precedence;
  private final WireRule wire;
  private final WatchdogEvents events;
  private final WatchdogTimings timings;
  private final ConfigurationRule configuration;
  private final Map<Integer, Rejected> rejected = new HashMap<>();
  private final Map<Integer, Registered> registered = new HashMap<>();

  /** A process of a node that was rejected, and when it last asked. */
  private record Rejected(Claim claim, long atNs) {}

  /** The latest process of a node that this watchdog registered. */
  private record Registered(Claim claim, long incarnation, long atNs) {}

  Registrar(
      Register register,
      NodeTable nodes,
      ProcessPrecedence precedence,
      WireRule wire,
      WatchdogEvents events,
      WatchdogTimings timings) {
    this.register = register;
    this.nodes = nodes;
    this.precedence = precedence;
    this.wire = wire;
    this.events = events;
    this.timings = timings;
    configuration = new ConfigurationRule(register, nodes);
  }

  /** Answers a process that has no incarnation. A repeated request gets the same incarnation. */
  Welcome register(Claim claim, View view, long nowNs) {
    Registered latest = registered.get(claim.nodeId());
    if (hasRegistered(claim)) {
      return accept(latest.incarnation());
    }
    boolean isStale = latest != null && isFromDeadProcess(claim, latest.claim());
    String objection = isStale ? RejectionTexts.STALE_REQUEST : objection(claim, view, nowNs);
    if (objection == null) {
      return accept(issueIncarnation(claim, view, nowNs));
    }
    if (!isStale) {
      rememberRejected(claim, nowNs);
    }
    events.turnedAway(claim.nodeId(), objection, nowNs);
    return reject(objection);
  }

  /** Of two running processes the first is kept, so that what an operator sees is stable. */
  private void rememberRejected(Claim claim, long nowNs) {
    Claim other = rejectedClaim(claim.nodeId(), nowNs);
    if (other == null
        || other.processId() == claim.processId()
        || other.home().isTakenOverBy(claim.home())) {
      rejected.put(claim.nodeId(), new Rejected(claim, nowNs));
    }
  }

  /**
   * Returns whether this exact process is registered. Such a process would interpret a rejection as
   * having been replaced.
   */
  boolean hasRegistered(Claim claim) {
    Registered latest = registered.get(claim.nodeId());
    return latest != null && latest.claim().processId() == claim.processId();
  }

  /** Answers a new process of a node that the register does not list. */
  Welcome rejectUnlisted(Claim claim, View view, long nowNs) {
    String mismatch = mismatch(claim, view, nowNs);
    return reject(
        mismatch != null ? mismatch : RejectionTexts.unlisted(claim.nodeId(), register.nodeIds()));
  }

  /**
   * Answers a process that has an incarnation. This register may not know the process, being a
   * copy, and the process may not know that it was replaced. Returns null if no answer is due.
   */
  Welcome confirm(Claim claim, View view, long nowNs) {
    Ledger ledger = register.ledger();
    Member member = new Member(claim.nodeId(), claim.incarnation());
    // Peers that have seen a later process ignore this process, even if the watchdog has not seen
    // the later one.
    long latest = ledger.latestIncarnation(claim.nodeId());
    NodeWatch node = nodes.get(claim.nodeId());
    boolean isIgnored = !precedence.counts(node, claim.incarnation(), view, nowNs);
    if ((latest > claim.incarnation() || isIgnored) && !isNeeded(member, view)) {
      long successor = isIgnored ? node.report().incarnation() : latest;
      return reject(RejectionTexts.replaced(claim.nodeId(), homeOf(node, successor)));
    }
    if (claim.incarnation() < Ballot.base(register.id()) && !isNeeded(member, view)) {
      return null; // Another watchdog registered it. It registers again once it follows this one.
    }
    if (ledger.home(member) == null) {
      List<Seat> seats = seatsWith(new Seat(member, claim.home()), view);
      long last = Math.max(ledger.lastIncarnation(), claim.incarnation());
      register.keep(ledger.with(last, ledger.terms()).with(seats));
    }
    return accept(claim.incarnation());
  }

  /** Whether a request was delayed for so long that a later process has its directory. */
  private static boolean isFromDeadProcess(Claim claim, Claim latest) {
    return latest.home().isSameBoot(claim.home())
        && latest.home().isTakenOverBy(claim.home())
        && claim.startedNs() < latest.startedNs();
  }

  Welcome accept(long incarnation) {
    return welcome(incarnation, "");
  }

  Welcome reject(String why) {
    return welcome(0, why);
  }

  private Welcome welcome(long incarnation, String reason) {
    return new Welcome(
        incarnation, register.clusterId(), register.id(), register.ledger().terms(), reason);
  }

  private long issueIncarnation(Claim claim, View view, long nowNs) {
    Ledger ledger = register.ledger();
    long highest = Math.max(ledger.lastIncarnation(), claim.opening());
    highest = Math.max(highest, Ballot.base(register.id()));
    for (NodeWatch node : nodes.all()) {
      highest = Math.max(highest, node.report().incarnation());
    }
    long incarnation = highest + 1;
    List<Seat> seats =
        seatsWith(new Seat(new Member(claim.nodeId(), incarnation), claim.home()), view);
    register.keep(
        ledger.with(incarnation, claim.terms()).with(seats).withWire(wire.versionWith(claim)));
    wire.onRegistered(claim, incarnation, nowNs);
    rejected.remove(claim.nodeId());
    registered.put(claim.nodeId(), new Registered(claim, incarnation, nowNs));
    events.registered(claim.nodeId(), incarnation, claim.home().label(), nowNs);
    return incarnation;
  }

  private List<Seat> seatsWith(Seat added, View view) {
    List<Seat> seats = withoutObsolete(register.ledger().seats(), added.member().nodeId(), view);
    seats.add(added);
    return Seat.atMost(
        Ledger.MAX_SEATS,
        seats,
        process -> isNeeded(process, view) || process.equals(added.member()));
  }

  /** Drops a node's registrations, except of processes that are needed, running or starting. */
  private List<Seat> withoutObsolete(List<Seat> seats, int nodeId, View view) {
    List<Seat> kept = new ArrayList<>();
    long heard = nodes.get(nodeId).report().incarnation();
    int unheard = 0;
    for (int i = seats.size() - 1; i >= 0; i--) {
      Member member = seats.get(i).member();
      boolean isOther = member.nodeId() != nodeId;
      boolean isUnheard = !isOther && member.incarnation() > heard && unheard++ < MAX_UNHEARD;
      if (isOther || isNeeded(member, view) || member.incarnation() == heard || isUnheard) {
        kept.add(0, seats.get(i));
      }
    }
    return kept;
  }

  private boolean isNeeded(Member member, View view) {
    return view.names(member.nodeId(), member.incarnation()) || register.former().contains(member);
  }

  /** Why a process cannot register now, or null if it can. */
  private String objection(Claim claim, View view, long nowNs) {
    String objection = mismatch(claim, view, nowNs);
    objection = objection != null ? objection : unknownToMembers(claim.nodeId(), view);
    return objection != null ? objection : wrongDirectory(claim, view, nowNs);
  }

  /** Why a process does not fit this cluster, wherever it runs, or null if it does. */
  String mismatch(Claim claim, View view, long nowNs) {
    if (claim.clusterId() != 0 && claim.clusterId() != register.clusterId()) {
      return RejectionTexts.otherCluster(claim, register.clusterId());
    }
    if (claim.registerId() > register.id()) {
      return RejectionTexts.newerRegister(claim);
    }
    String objection = wire.objection(claim, nowNs);
    if (objection != null) {
      return objection;
    }
    return configuration.objection(
        claim, view, rejected.values().stream().map(Rejected::claim).toList());
  }

  /** A member whose settings lack a newly added node would ignore that node. */
  private String unknownToMembers(int nodeId, View view) {
    for (Member member : view.members()) {
      NodeReport report = nodes.get(member.nodeId()).report();
      boolean isOther = member.nodeId() != nodeId;
      if (isOther && report.incarnation() == member.incarnation() && !report.knows(nodeId)) {
        return RejectionTexts.unknownToMember(nodeId, member.nodeId());
      }
    }
    return null;
  }

  private String wrongDirectory(Claim claim, View view, long nowNs) {
    NodeWatch node = nodes.get(claim.nodeId());
    Member needed = FormerMembers.neededAs(claim.nodeId(), view, register.former());
    Home served = needed == null ? null : register.ledger().home(needed);
    boolean isRightful = served == null || served.isTakenOverBy(claim.home());
    long running = runningIncarnation(node, nowNs);
    if (running == 0) {
      boolean isSafe = isRightful || hasOtherLiveMember(view, claim.nodeId(), nowNs);
      return isSafe ? null : RejectionTexts.wrongDirectory(claim, served);
    }
    Home other = homeOf(node, running);
    boolean isOtherDead = other != null && other.isTakenOverBy(claim.home());
    boolean isOtherRightful =
        served == null
            || view.names(claim.nodeId(), running)
            || (other != null && served.isTakenOverBy(other));
    boolean isReplacing = isOtherDead || (isRightful && !isOtherRightful);
    return isReplacing ? null : RejectionTexts.duplicate(claim, other);
  }

  private Home homeOf(NodeWatch node, long incarnation) {
    return register.ledger().home(new Member(node.nodeId(), incarnation));
  }

  /** The process of a node that sends heartbeats, or has just registered; 0 if there is none. */
  private long runningIncarnation(NodeWatch node, long nowNs) {
    Registered latest = registered.get(node.nodeId());
    boolean isStarting =
        latest != null
            && latest.incarnation() > node.report().incarnation()
            && nowNs - latest.atNs() < timings.patienceCeilingNs();
    if (isStarting) {
      return latest.incarnation();
    }
    return node.isPresent() ? node.report().incarnation() : 0;
  }

  private boolean hasOtherLiveMember(View view, int nodeId, long nowNs) {
    for (Member member : view.members()) {
      boolean isOther = member.nodeId() != nodeId;
      if (isOther && nodes.get(member.nodeId()).isAlive(member.incarnation(), nowNs)) {
        return true;
      }
    }
    return false;
  }

  /** Forgets all processes, because the register has a new ballot. */
  void reset() {
    registered.clear();
    rejected.clear();
  }

  /** The claim of a rejected process that keeps asking while its node is down, or null. */
  Claim waitingClaim(int nodeId, long nowNs) {
    return nodes.get(nodeId).isPresent() ? null : rejectedClaim(nodeId, nowNs);
  }

  private Claim rejectedClaim(int nodeId, long nowNs) {
    Rejected last = rejected.get(nodeId);
    return last != null && nowNs - last.atNs() <= timings.takeoverPatienceNs()
        ? last.claim()
        : null;
  }

  /** For each member, the directory that served, and any other one in which its node now runs. */
  List<AwaitedNode> awaited(List<Member> members, long nowNs) {
    List<AwaitedNode> awaited = new ArrayList<>();
    for (Member member : members) {
      Home served = register.ledger().home(member);
      Home found = successorHome(member, nowNs);
      boolean isElsewhere = served != null && found != null && !served.isTakenOverBy(found);
      awaited.add(
          new AwaitedNode(
              member.nodeId(), member.incarnation(), served, isElsewhere ? found : null));
    }
    return awaited;
  }

  /** The directory of a later process of a member's node, registered or not; null if none runs. */
  private Home successorHome(Member member, long nowNs) {
    NodeWatch node = nodes.get(member.nodeId());
    if (node.isPresent()) {
      return node.isGone(member) ? homeOf(node, node.report().incarnation()) : null;
    }
    Claim waiting = rejectedClaim(member.nodeId(), nowNs);
    return waiting == null ? null : waiting.home();
  }

  /** See {@link Role#acceptDirectory}. A waiting process is registered when it asks again. */
  void acceptDirectory(int nodeId, View view, long nowNs) {
    Member needed = FormerMembers.neededAs(nodeId, view, register.former());
    Home found = successorHome(needed != null ? needed : new Member(nodeId, 0), nowNs);
    if (found == null) {
      throw new IllegalStateException(OperatorTexts.notElsewhere(nodeId));
    }
    List<Seat> seats = new ArrayList<>(register.ledger().seats());
    seats.replaceAll(
        seat -> seat.member().nodeId() == nodeId ? new Seat(seat.member(), found) : seat);
    register.keep(register.ledger().with(seats));
  }

  List<TableSize> tableSizes() {
    return List.of(
        new TableSize("registered processes", registered.size(), nodes.all().length),
        new TableSize("rejected processes", rejected.size(), nodes.all().length));
  }
}
