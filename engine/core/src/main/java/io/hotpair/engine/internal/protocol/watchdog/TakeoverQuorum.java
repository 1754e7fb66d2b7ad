package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.watchdog.Promises.Answer;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Works out from the nodes' answers which view a takeover continues from, and whose promises it
 * needs: those of all members of that view, and of any node that is being added to it (W3).
 */
final class TakeoverQuorum {
  private final Register register;
  private final Promises promises;
  private final Set<Integer> acceptedNodeIds = new HashSet<>();
  private boolean isOperatorVouching;
  private int storedWireVersion;

  TakeoverQuorum(Register register, Promises promises) {
    this.register = register;
    this.promises = promises;
  }

  void add(Promise promise, long nowNs) {
    if (isOperatorVouching && promise.kept().view().version() > highestView().view().version()) {
      // The operator decided for an older view, and a decision counts once (I5).
      isOperatorVouching = false;
      acceptedNodeIds.clear();
    }
    storedWireVersion = Math.max(storedWireVersion, promise.kept().wireVersion());
    promises.add(promise, nowNs);
  }

  /** An operator confirms that no other watchdog is active. */
  void acceptRegister() {
    isOperatorVouching = true;
  }

  /** The register records this at once, since other nodes may be accepted after a restart. */
  void acceptDirectory(int nodeId) {
    acceptRegister();
    acceptedNodeIds.add(nodeId);
    register.keep(register.ledger().with(withAcceptedHomes(register.ledger().seats())));
  }

  /** Whether an operator has confirmed that no other watchdog is active. */
  boolean isOperatorVouching() {
    return isOperatorVouching;
  }

  int acceptedCount() {
    return acceptedNodeIds.size();
  }

  /** The wire protocol version only rises, so the highest stored one is in force. */
  int wireVersion() {
    return Math.max(register.ledger().wireVersion(), storedWireVersion);
  }

  /** The highest view that a node has stored. The register's counts only if an operator vouches. */
  KeptView highestView() {
    KeptView highest = isOperatorVouching ? register.kept(register.read()) : KeptView.NONE;
    for (Answer answer : promises.all()) {
      if (answer.view().version() > highest.view().version()) {
        highest = answer.promise().kept();
      }
    }
    return highest;
  }

  /** The needed nodes from which there is no answer that meets the condition. */
  List<AwaitedNode> missing(KeptView stored, Predicate<Answer> condition, long nowNs) {
    Map<Integer, AwaitedNode> missing = new TreeMap<>();
    for (Seat seat : needed(stored)) {
      if (promises.all().stream()
          .noneMatch(each -> speaksFor(seat, each.claim()) && condition.test(each))) {
        Member member = seat.member();
        missing.putIfAbsent(
            member.nodeId(),
            new AwaitedNode(
                member.nodeId(), member.incarnation(), seat.home(), otherHome(seat, nowNs)));
      }
    }
    return List.copyOf(missing.values());
  }

  /** The needed processes with their directories, which are null where they are unknown. */
  private List<Seat> needed(KeptView stored) {
    List<Seat> needed = new ArrayList<>();
    if (stored.view().version() == 0) {
      register.nodeIds().forEach(nodeId -> needed.add(new Seat(new Member(nodeId, 0), null)));
    }
    stored.view().members().forEach(member -> needed.add(new Seat(member, stored.home(member))));
    for (Answer answer : promises.all()) {
      Member newcomer = answer.promise().newcomer();
      if (newcomer != null && answer.view().version() == stored.view().version()) {
        needed.add(new Seat(newcomer, answer.promise().kept().home(newcomer)));
      }
    }
    return needed;
  }

  /**
   * Returns whether the request is from the needed process, or from a successor whose directory
   * proves that process dead (I1).
   */
  private boolean speaksFor(Seat needed, Claim claim) {
    Member member = needed.member();
    return claim.nodeId() == member.nodeId()
        && (member.incarnation() == 0
            || claim.incarnation() == member.incarnation()
            || hasDirectory(needed.home(), claim));
  }

  private boolean hasDirectory(Home home, Claim claim) {
    boolean isAccepted = acceptedNodeIds.contains(claim.nodeId());
    if (home == null) {
      return isAccepted;
    }
    return home.isTakenOverBy(claim.home())
        || (isAccepted && home.volumeId() == claim.home().volumeId());
  }

  /**
   * Returns the directory in which the node is running, if it runs only in unexpected directories.
   * Prefers the directory that is most likely the moved original.
   */
  private Home otherHome(Seat needed, long nowNs) {
    List<Claim> running = promises.running(needed.member().nodeId(), nowNs).toList();
    if (running.stream().anyMatch(claim -> speaksFor(needed, claim))) {
      return null;
    }
    Home served = needed.home();
    return running.stream()
        .map(Claim::home)
        .max(Comparator.comparing(home -> served != null && home.volumeId() == served.volumeId()))
        .orElse(null);
  }

  /** What the register is to contain under a new ballot (W4). */
  RegisterContent content(long ballot, View view, List<Member> former, long nowNs) {
    KeptView stored = highestView();
    boolean isBehind = stored.view().version() > register.read().version();
    List<Seat> seats = withAcceptedHomes(isBehind ? stored.seats() : register.ledger().seats());
    List<Answer> relevant =
        promises.all().stream()
            .filter(
                answer ->
                    promises.isFresh(answer, nowNs)
                        || stored.needs(answer.process())
                        || stored.home(answer.process()) != null)
            .toList();
    Ledger ledger =
        RegisterContent.rebuildLedger(register, ballot, stored, seats, relevant, wireVersion());
    return new RegisterContent(ballot, clusterId(), view, former, ledger);
  }

  private long clusterId() {
    long clusterId = register.clusterId();
    for (Answer answer : promises.all()) {
      clusterId = clusterId == 0 ? answer.claim().clusterId() : clusterId;
    }
    return clusterId;
  }

  private List<Seat> withAcceptedHomes(List<Seat> seats) {
    return seats.stream().map(this::withAcceptedHome).toList();
  }

  private Seat withAcceptedHome(Seat seat) {
    int nodeId = seat.member().nodeId();
    if (!acceptedNodeIds.contains(nodeId)) {
      return seat;
    }
    // The latest answer: a standby still has those of the process that ran before the move.
    return promises.all().stream()
        .filter(each -> each.claim().nodeId() == nodeId && hasDirectory(seat.home(), each.claim()))
        .max((one, other) -> Long.signum(one.atNs() - other.atNs()))
        .map(latest -> new Seat(seat.member(), latest.claim().home()))
        .orElse(seat);
  }
}
