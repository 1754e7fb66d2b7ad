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
import java.util.Locale;
import java.util.Map;

/**
 * Lets processes in (I1, I3, I4): only one that has an incarnation from here takes part in
 * anything, and a later incarnation is taken for proof that the earlier process of that node is
 * dead. So whoever comes in place of a process that could still carry on must hold the lock of the
 * very directory with which that one served.
 */
final class Fencing {
  private static final int MOST_UNHEARD = 4;

  private final Register register;
  private final NodeTable nodes;
  private final Precedence precedence;
  private final WatchdogTimings timings;
  private final TermsRule termsRule;
  private final WireRule wire;
  private final Map<Integer, Claim> refused = new HashMap<>();
  private final Map<Integer, Guest> guests = new HashMap<>();

  private record Guest(Claim claim, long incarnation, long letInAtNs) {}

  Fencing(
      Register register,
      NodeTable nodes,
      Precedence precedence,
      WireRule wire,
      WatchdogTimings timings) {
    this.wire = wire;
    this.register = register;
    this.nodes = nodes;
    this.precedence = precedence;
    this.timings = timings;
    termsRule = new TermsRule(register, nodes);
  }

  /** Answers a process; a repetition gets the same answer. */
  Welcome answer(Claim claim, View view, long nowNs) {
    Guest guest = guests.get(claim.nodeId());
    if (hasLetIn(claim)) {
      return welcome(guest.incarnation(), "");
    }
    if (guest != null && isLate(claim, guest.claim())) {
      return welcome(0, "a later process has its directory");
    }
    String objection = objection(claim, view, nowNs);
    if (objection != null) {
      refused.put(claim.nodeId(), claim);
      return welcome(0, objection);
    }
    return letIn(claim, view, nowNs);
  }

  /** Whether this very process was let in: it would take a refusal for having been replaced. */
  boolean hasLetIn(Claim claim) {
    Guest guest = guests.get(claim.nodeId());
    return guest != null && guest.claim().processId() == claim.processId();
  }

  /** Answers a new process of a node that the register does not list. */
  Welcome turnAway(Claim claim, View view, long nowNs) {
    String objection = objectionToPair(claim, view, nowNs);
    return welcome(
        0,
        objection != null
            ? objection
            : String.format(
                Locale.ROOT,
                "the watchdog knows nodes %s only: start it anew with settings that list node %d",
                register.nodeIds(),
                claim.nodeId()));
  }

  /**
   * A process that was let in says who it is: this register may not know it, being a copy, and it
   * may not know that a later one has its place. Returns null if there is nothing to say.
   */
  Welcome know(Claim claim, View view, long nowNs) {
    Ledger ledger = register.ledger();
    Member member = new Member(claim.nodeId(), claim.incarnation());
    // Others may have heard a later one, also if this watchdog has not: they listen to that only.
    long later = ledger.latestIncarnation(claim.nodeId());
    NodeWatch node = nodes.get(claim.nodeId());
    boolean isInVain = !precedence.isHeard(node, claim.incarnation(), view, nowNs);
    if ((later > claim.incarnation() || isInVain) && !isNeeded(member, view)) {
      long present = isInVain ? node.report().incarnation() : later;
      Home home = ledger.home(new Member(claim.nodeId(), present));
      return welcome(0, "node " + claim.nodeId() + " is " + label(home) + " now");
    }
    if (claim.incarnation() < Ballot.base(register.id()) && !isNeeded(member, view)) {
      return null; // another watchdog let it in: it asks anew once it follows this one
    }
    if (ledger.home(member) == null) {
      List<Seat> seats = seatsWith(new Seat(member, claim.home()), view);
      long last = Math.max(ledger.lastIncarnation(), claim.incarnation());
      register.keep(ledger.with(last, ledger.terms()).with(seats));
    }
    return welcome(claim.incarnation(), "");
  }

  /** Whether a claim was on its way for so long that its process is dead. */
  private static boolean isLate(Claim claim, Claim guest) {
    return guest.home().isSameBoot(claim.home())
        && guest.home().isTakenOverBy(claim.home())
        && claim.startedNs() < guest.startedNs();
  }

  Welcome welcome(long incarnation, String reason) {
    return new Welcome(
        incarnation, register.clusterId(), register.id(), register.ledger().terms(), reason);
  }

  private Welcome letIn(Claim claim, View view, long nowNs) {
    Ledger ledger = register.ledger();
    int nodeId = claim.nodeId();
    long latest = Math.max(ledger.lastIncarnation(), claim.opening());
    latest = Math.max(latest, Ballot.base(register.id()));
    for (NodeWatch node : nodes.all()) {
      latest = Math.max(latest, node.report().incarnation());
    }
    Member member = new Member(nodeId, latest + 1);
    List<Seat> seats = seatsWith(new Seat(member, claim.home()), view);
    register.keep(
        ledger
            .with(member.incarnation(), claim.terms())
            .with(seats)
            .withWire(wire.versionWith(claim)));
    wire.onLetIn(claim, member.incarnation(), nowNs);
    refused.remove(nodeId);
    guests.put(nodeId, new Guest(claim, member.incarnation(), nowNs));
    return welcome(member.incarnation(), "");
  }

  private List<Seat> seatsWith(Seat added, View view) {
    List<Seat> seats = kept(register.ledger().seats(), added.member().nodeId(), view);
    seats.add(added);
    return Seat.atMost(
        Ledger.MAX_SEATS,
        seats,
        process -> isNeeded(process, view) || process.equals(added.member()));
  }

  /** The seats that still say something: one of a process that is yet to be heard does, too. */
  private List<Seat> kept(List<Seat> seats, int nodeId, View view) {
    List<Seat> kept = new ArrayList<>();
    long heard = nodes.get(nodeId).report().incarnation();
    int unheard = 0;
    for (int i = seats.size() - 1; i >= 0; i--) {
      Member member = seats.get(i).member();
      boolean isOther = member.nodeId() != nodeId;
      boolean isUnheard = !isOther && member.incarnation() > heard && unheard++ < MOST_UNHEARD;
      if (isOther || isNeeded(member, view) || member.incarnation() == heard || isUnheard) {
        kept.add(0, seats.get(i));
      }
    }
    return kept;
  }

  private boolean isNeeded(Member member, View view) {
    return view.names(member.nodeId(), member.incarnation()) || register.former().contains(member);
  }

  /** Why a process is not let in now, and what goes on; null if it is. */
  private String objection(Claim claim, View view, long nowNs) {
    String objection = objectionToPair(claim, view, nowNs);
    objection = objection != null ? objection : objectionOfMembers(claim.nodeId(), view);
    return objection != null ? objection : objectionToHome(claim, view, nowNs);
  }

  /** Which member would not hear a node that was added to the list; null if all do. */
  private String objectionOfMembers(int nodeId, View view) {
    for (Member member : view.members()) {
      NodeReport report = nodes.get(member.nodeId()).report();
      boolean isOther = member.nodeId() != nodeId;
      if (isOther && report.incarnation() == member.incarnation() && !report.knows(nodeId)) {
        return String.format(
            Locale.ROOT,
            "node %d does not know node %d: start it anew with the settings that list both",
            member.nodeId(),
            nodeId);
      }
    }
    return null;
  }

  /** Why a process does not fit this pair, wherever it runs; null if it does. */
  String objectionToPair(Claim claim, View view, long nowNs) {
    if (claim.clusterId() != 0 && claim.clusterId() != register.clusterId()) {
      return String.format(
          Locale.ROOT,
          "%s belongs to another pair (id %016x) than this watchdog's (%016x): give this node a"
              + " directory of its own, or the watchdog its register",
          claim.home().label(),
          claim.clusterId(),
          register.clusterId());
    }
    if (claim.registerId() > register.id()) {
      return claim.home().label()
          + " follows a newer register than this one: stop this watchdog, its register was"
          + " replaced";
    }
    String objection = wire.objection(claim, nowNs);
    return objection != null ? objection : termsRule.difference(claim, view, refused);
  }

  private String objectionToHome(Claim claim, View view, long nowNs) {
    NodeWatch node = nodes.get(claim.nodeId());
    Member needed = FormerMembers.neededAs(claim.nodeId(), view, register.former());
    Home served = needed == null ? null : register.ledger().home(needed);
    boolean isRightful = served == null || served.isTakenOverBy(claim.home());
    long incarnation = presentIncarnation(node, nowNs);
    if (incarnation != 0) {
      Home present = register.ledger().home(new Member(claim.nodeId(), incarnation));
      boolean isPresentDead = present != null && present.isTakenOverBy(claim.home());
      boolean isPresentRightful =
          served == null
              || view.names(claim.nodeId(), incarnation)
              || (present != null && served.isTakenOverBy(present));
      if (!isPresentDead && (isPresentRightful || !isRightful)) {
        return String.format(
            Locale.ROOT,
            "node %d is there already: %s; this is %s: stop one of them, or give it another"
                + " hotpair.node.id",
            claim.nodeId(),
            label(present),
            claim.home().label());
      }
      return null;
    }
    if (isRightful || hasOtherLiveMember(view, claim.nodeId(), nowNs)) {
      return null;
    }
    return String.format(
        Locale.ROOT,
        "node %d last served as %s, and may hold answers that no other node has; this is %s: %s",
        claim.nodeId(),
        served.label(),
        claim.home().label(),
        wayOut(claim.nodeId(), view));
  }

  static String label(Home home) {
    return home == null ? "a process whose place is not known" : home.label();
  }

  /** What an operator does where a node came back with another home than the one that served. */
  static String wayOut(int nodeId, View view) {
    return "start it there, with its volume mounted, or, if this directory is the one that served,"
        + " start the watchdog again with --accept "
        + nodeId
        + '@'
        + view.version();
  }

  /** Who is there as a node: it is heard, or was let in a moment ago; 0 for nobody. */
  private long presentIncarnation(NodeWatch node, long nowNs) {
    Guest guest = guests.get(node.nodeId());
    boolean isExpected =
        guest != null
            && guest.incarnation() > node.report().incarnation()
            && nowNs - guest.letInAtNs() < timings.patienceCeilingNs();
    if (isExpected) {
      return guest.incarnation();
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

  /** Another register was in force until now: nobody was let in by this one. */
  void startAnew() {
    guests.clear();
    refused.clear();
  }

  /** Whether a process was refused as this node and may ask again. */
  boolean isWaiting(int nodeId) {
    return refused.containsKey(nodeId) && !nodes.get(nodeId).isPresent();
  }

  /**
   * An operator says that the process that waits as a node has the directory that served. It is let
   * in when it asks again.
   *
   * @throws IllegalStateException if nobody waits as this node, or it is there.
   */
  void accept(int nodeId) {
    Claim claim = refused.get(nodeId);
    if (nodes.get(nodeId).isPresent()) {
      throw new IllegalStateException("node " + nodeId + " is there: nothing is to be accepted");
    }
    if (claim == null) {
      throw new IllegalStateException(
          "nobody waits to be let in as node " + nodeId + ": start it first");
    }
    List<Seat> seats = new ArrayList<>();
    for (Seat seat : register.ledger().seats()) {
      boolean isOfNode = seat.member().nodeId() == nodeId;
      seats.add(isOfNode ? new Seat(seat.member(), claim.home()) : seat);
    }
    register.keep(register.ledger().with(seats));
  }
}
