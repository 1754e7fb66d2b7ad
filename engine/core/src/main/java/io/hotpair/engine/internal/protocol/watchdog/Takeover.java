package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.internal.protocol.watchdog.Promises.Answer;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A watchdog that stands by, and how it comes to decide (W3, W6). It asks the nodes now and then
 * what they keep. Once all whom it needs have not heard the deciding one for a while, it has them
 * promise to follow it alone, and goes on with the highest view that it is told of.
 *
 * <p>Whoever has a register that may be behind, a copy of one, or an empty one, stands by like any
 * other.
 */
final class Takeover {
  /** An answer counts for so many intervals of asking. */
  private static final int FRESH = 3;

  /** After so many times the patience without any node that knows more somebody has to look. */
  private static final int LOST = 5;

  private static final long NEVER = Long.MIN_VALUE;
  private static final String WHY =
      "they are members of the last view, and must say first that they follow this watchdog alone";

  private static final String UNLISTED =
      "they may hold answers, and hotpair.nodes of this watchdog lacks them: list them there";
  private static final String MOVED =
      "; nodes %s are heard in other places than those that served, as when a pair is moved or"
          + " restored: if they have their directories, and nothing runs any more where they were,"
          + " start this watchdog again with %s";
  private static final String NEVER_BEGUN =
      "; nodes that were never let in follow no copy: for those make a register here, with --create"
          + " and an empty hotpair.dir";

  private static final String NO_NODE_ANSWERS =
      "the register is missing, and no node has answered, so there is no failover. Check"
          + " hotpair.dir. If the pair has run before or was restored, start the nodes first and then"
          + " this watchdog with the same options: it rebuilds the register from the nodes. Use"
          + " hotpair.register.create (--create) only for a new pair whose nodes have no data";
  private static final String NO_STORED_VIEW =
      "the register is missing, and the nodes that answered have stored no view to rebuild it from."
          + " Check hotpair.dir, and start all nodes and the watchdog that has the register. If the"
          + " register is gone for good, start this watchdog with --force NODE@0 for the node with"
          + " the newest journal: operations that only other nodes have are LOST";

  private final Register register;
  private final Roster roster;
  private final ViewSender sender;
  private final long patienceNs;
  private final long intervalNs;
  private final long turnNs;
  private final Promises answers = new Promises();
  private final Set<Integer> accepted = new HashSet<>();
  private boolean isStandingBy;
  private boolean isUrged;
  private Verdict fallback = Verdict.NOT_YET;
  private long sinceNs;
  private long asked;
  private long askedAtNs;
  private long agreedSinceNs;
  private long highestId;
  private long highestNumber;
  private int keptWireVersion;
  private Verdict verdict = Verdict.NOT_YET;
  private boolean isDecidedElsewhere;

  /** Whether something has changed that is to be judged at once. */
  private boolean isNews;

  /** What a register is to hold from now on. */
  record Found(long registerId, long clusterId, View view, List<Member> former, Ledger ledger) {}

  Takeover(Register register, Roster roster, ViewSender sender, WatchdogTimings timings) {
    this.register = register;
    this.roster = roster;
    this.sender = sender;
    patienceNs = timings.takeoverPatienceNs();
    intervalNs = patienceNs / 4;
    turnNs = roster.number() * 2 * intervalNs;
  }

  /** What is to be said of a register that may be a copy, or is empty, if no node knows more. */
  static Verdict unknown(Register register) {
    long version = register.read().version();
    return Verdict.refuse(
        register.id() == 0
            ? NO_NODE_ANSWERS
            : "the register was opened in another place than the one that it served in, so it may"
                + " be a copy: this watchdog decides once no other one does and all members of the"
                + " view follow it; if it is the one from now on, at once with --accept-register "
                + version
                + (version == 0 ? NEVER_BEGUN : ""));
  }

  /** The same of a register that a node has left for another one. */
  static Verdict passedOver(Register register) {
    return Verdict.refuse(
        "a node follows another watchdog, and no node that is heard has kept a view: start the"
            + " nodes with their directories; if they have them, and no other watchdog decides,"
            + " start this one again with --force NODE@"
            + register.read().version());
  }

  boolean isStandingBy() {
    return isStandingBy;
  }

  /** Does not decide from now on; with what is to be said if no node knows anything. */
  void standBy(Verdict withoutAnswers, long nowNs) {
    isStandingBy = true;
    fallback = withoutAnswers;
    sinceNs = nowNs;
    askedAtNs = nowNs - intervalNs;
    startAnew();
  }

  /** This watchdog decides. */
  void end() {
    isStandingBy = false;
    isUrged = false;
    accepted.clear();
    answers.clear();
    keptWireVersion = 0;
    startAnew();
  }

  private void startAnew() {
    asked = 0;
    agreedSinceNs = NEVER;
    verdict = Verdict.NOT_YET;
    isDecidedElsewhere = false;
  }

  /** An operator says that no other watchdog decides any more. */
  void urge() {
    if (!isStandingBy) {
      throw new SpentDecisionException("this watchdog decides: nothing is to be accepted");
    }
    isUrged = true;
    isNews = true;
  }

  /**
   * An operator says that a node's directory, or a copy of it, is where it is now. The register
   * keeps that, as others may have to be accepted, too.
   *
   * @throws IllegalStateException if no process of the node is there.
   */
  void accept(int nodeId, long nowNs) {
    if (!isThere(nodeId, nowNs)) {
      throw new IllegalStateException("nobody has answered as node " + nodeId + ": start it first");
    }
    urge();
    accepted.add(nodeId);
    List<Seat> seats = new ArrayList<>(register.ledger().seats());
    seats.replaceAll(this::nowAt);
    register.keep(register.ledger().with(List.copyOf(seats)));
  }

  /**
   * An operator's decision is for the watchdog that decides; left in a start script it is not.
   *
   * @throws IllegalStateException if it may be that the other one has only just ended.
   */
  void checkThatNobodyElseDecides(OperatorDecision decision, long nowNs) {
    boolean isElsewhere =
        isAnyone(
            nowNs,
            answer ->
                answer.claim().incarnation() != 0 && answer.promise().silentNs() < patienceNs);
    if (!isStandingBy || !isElsewhere || decision.kind() == OperatorDecision.Kind.ACCEPT_REGISTER) {
      return;
    }
    String why = "another watchdog decides: say it there";
    if (nowNs - sinceNs < LOST * patienceNs) {
      throw new IllegalStateException(why);
    }
    throw new SpentDecisionException(why);
  }

  /** Whatever this register gives out later has to be above all that is heard of. */
  void onReport(NodeReport report) {
    highestId = Math.max(highestId, report.registerId());
    highestNumber = Math.max(highestNumber, report.incarnation());
    highestNumber = Math.max(highestNumber, report.version());
    highestNumber = Math.max(highestNumber, Math.max(report.epoch(), report.lastEpoch()));
  }

  /** The id of a register that takes the place of all others. */
  long nextId() {
    View own = register.read();
    long number = Math.max(own.version(), own.epoch());
    number = Math.max(number, register.ledger().lastIncarnation());
    return Ballot.above(
        Math.max(highestId, register.id()), Math.max(highestNumber, number), register.draw());
  }

  /** A process has answered. */
  void onPromise(Promise promise, long nowNs) {
    KeptView kept = promise.kept();
    highestId = Math.max(highestId, Math.max(promise.registerId(), kept.registerId()));
    highestNumber = Math.max(highestNumber, promise.claim().incarnation());
    highestNumber = Math.max(highestNumber, Math.max(kept.view().version(), kept.view().epoch()));
    keptWireVersion = Math.max(keptWireVersion, kept.wireVersion());
    answers.add(promise, nowNs);
    isNews = true;
    if (asked != 0 && promise.registerId() > asked) {
      startAnew(); // somebody else asks, too, and comes first
    } else if (kept.registerId() < asked && kept.view().epoch() > Ballot.base(asked)) {
      startAnew(); // a cold start has skipped past this ballot, whose epochs must be higher (W1)
    }
  }

  /**
   * Time passes; returns what to go on with once this watchdog decides, null until then. With what
   * a node says that is ahead of this register, null if none is.
   */
  Found onTick(NodeReport ahead, long nowNs) {
    boolean isToAsk = nowNs - askedAtNs >= intervalNs;
    if (!isToAsk && !isNews) {
      return null;
    }
    isNews = false;
    if (isToAsk) {
      ask(nowNs);
    }
    isDecidedElsewhere = isAnyone(nowNs, answer -> answer.promise().silentNs() < patienceNs);
    KeptView last = last();
    if (last.view().version() == 0 && !isOfNewPair()) {
      boolean isLost = nowNs - sinceNs > LOST * patienceNs && !isDecidedElsewhere;
      // Nodes that answer belong to an existing pair, which a new register would lock out.
      boolean isUnrecoverable = register.id() == 0 && !answers.all().isEmpty();
      Verdict refusal = isUnrecoverable ? Verdict.refuse(NO_STORED_VIEW) : fallback;
      verdict = isLost ? refusal : Verdict.NOT_YET;
      return null;
    }
    String objection = objectionToBuild();
    if (objection != null) {
      verdict = Verdict.refuse(objection);
      return null;
    }
    List<Integer> unlisted = NodeListRule.missing(register.nodeIds(), last.view(), last.former());
    if (!unlisted.isEmpty()) {
      verdict = Verdict.waitFor(unlisted, UNLISTED);
      return null;
    }
    if (asked != 0) {
      List<Integer> missing = missing(last, answer -> answer.promise().registerId() == asked);
      verdict = waitingFor(missing);
      return missing.isEmpty() ? found(asked, last, nowNs) : null;
    }
    List<Integer> missing = missing(last, answer -> isAgreeing(answer, nowNs));
    if (!missing.isEmpty()) {
      agreedSinceNs = NEVER;
      boolean isWaiting = !isDecidedElsewhere && isAnyone(nowNs, answer -> true);
      verdict = isWaiting ? waitingFor(missing) : Verdict.NOT_YET;
      return null;
    }
    View own = register.read();
    boolean isRepeated = Ballot.base(register.id()) != 0 && last.view().version() <= own.version();
    if (ahead != null && isRepeated && RegisterCheck.isOfLaterEpoch(ahead, own)) {
      // Another takeover keeps the epoch, too, so this watchdog would stand by again at once.
      verdict = RegisterCheck.refusal(ahead, own);
      return null;
    }
    agreedSinceNs = agreedSinceNs == NEVER ? nowNs : agreedSinceNs;
    if (isUrged || nowNs - agreedSinceNs >= turnNs) {
      asked = nextId();
      ask(nowNs);
    }
    return null;
  }

  /** The node that was last forced without a version, by what the nodes keep if they know more. */
  int forcedNodeId() {
    KeptView last = last();
    return last.view().version() > register.read().version()
        ? last.forcedNodeId()
        : register.ledger().forcedNodeId();
  }

  /** The pair's version of the wire: it only rises, so the highest that anybody keeps. */
  int wireVersion() {
    return Math.max(register.ledger().wireVersion(), keptWireVersion);
  }

  /** Why this watchdog may not decide with its build; null if it may. */
  String objectionToBuild() {
    return roster.objection(wireVersion());
  }

  /** Whether this register never granted a view, and is a copy, or nodes follow a higher one. */
  private boolean isOfNewPair() {
    boolean isNew = register.id() != 0 && register.read().version() == 0;
    return isNew && (register.isMoved() || highestId > register.id());
  }

  private void ask(long nowNs) {
    askedAtNs = nowNs;
    sender.ask(asked);
  }

  private Verdict waitingFor(List<Integer> missing) {
    if (missing.isEmpty()) {
      return Verdict.NOT_YET;
    }
    List<Integer> moved =
        missing(last(), answer -> isFresh(answer, askedAtNs)).stream()
            .filter(nodeId -> isThere(nodeId, askedAtNs))
            .toList();
    String why = moved.isEmpty() || asked != 0 ? WHY : WHY + wayOut(moved);
    boolean isSame = verdict.waitingFor().equals(missing) && verdict.why().equals(why);
    return isSame ? verdict : Verdict.waitFor(missing, why);
  }

  private String wayOut(List<Integer> moved) {
    long version = last().view().version();
    List<String> options = moved.stream().map(id -> "--accept " + id + '@' + version).toList();
    return String.format(Locale.ROOT, MOVED, moved, String.join(" ", options));
  }

  /** Whether it would promise, as far as this watchdog knows. */
  private boolean isAgreeing(Answer answer, long nowNs) {
    return isFresh(answer, nowNs) && (isUrged || answer.promise().silentNs() >= patienceNs);
  }

  private boolean isFresh(Answer answer, long nowNs) {
    return nowNs - answer.atNs() <= FRESH * intervalNs;
  }

  /** Whether some node heard a watchdog that decides, when this one looked last. */
  boolean isDecidedElsewhere() {
    return isDecidedElsewhere;
  }

  private boolean isAnyone(long nowNs, Predicate<Answer> condition) {
    return answers.all().stream().anyMatch(each -> isFresh(each, nowNs) && condition.test(each));
  }

  /**
   * The highest view that this watchdog is told of; by an operator's word its own register counts,
   * too.
   */
  private KeptView last() {
    KeptView last = isUrged ? register.kept(register.read()) : KeptView.NONE;
    for (Answer answer : answers.all()) {
      last = answer.view().version() > last.view().version() ? answer.promise().kept() : last;
    }
    return last;
  }

  /** The view in force, as far as a watchdog that stands by knows. */
  View newest(View known) {
    View told = last().view();
    for (Member member : told.members()) {
      if (!register.nodeIds().contains(member.nodeId())) {
        return known;
      }
    }
    return told.version() > known.version() ? told : known;
  }

  /** Members of the last view, and whoever is being admitted there, without such an answer. */
  private List<Integer> missing(KeptView last, Predicate<Answer> isCounting) {
    List<Integer> missing = new ArrayList<>();
    if (last.view().version() == 0) { // of a pair that is yet to begin all count
      for (int nodeId : register.nodeIds()) {
        if (!hasAnswered(new Member(nodeId, 0), null, isCounting)) {
          missing.add(nodeId);
        }
      }
    }
    for (Member member : last.view().members()) {
      if (!hasAnswered(member, last.home(member), isCounting)) {
        missing.add(member.nodeId());
      }
    }
    for (Answer answer : answers.all()) {
      Member newcomer = answer.promise().newcomer();
      if (newcomer != null
          && answer.view().version() == last.view().version()
          && !missing.contains(newcomer.nodeId())
          && !hasAnswered(newcomer, answer.promise().kept().home(newcomer), isCounting)) {
        missing.add(newcomer.nodeId());
      }
    }
    return missing;
  }

  /**
   * Whether a process has answered, or a later one that proves by its home that it is dead (I1).
   */
  private boolean hasAnswered(Member member, Home home, Predicate<Answer> isCounting) {
    for (Answer answer : answers.all()) {
      Claim claim = answer.claim();
      boolean isItself = claim.incarnation() == member.incarnation() || member.incarnation() == 0;
      if (claim.nodeId() == member.nodeId()
          && (isItself || isHomeOf(home, claim))
          && isCounting.test(answer)) {
        return true;
      }
    }
    return false;
  }

  private boolean isHomeOf(Home home, Claim claim) {
    return home != null
        && (home.isTakenOverBy(claim.home())
            || (accepted.contains(claim.nodeId()) && home.volumeId() == claim.home().volumeId()));
  }

  private Found found(long registerId, KeptView last, long nowNs) {
    View view = last.view();
    if (view.version() == 0) {
      return new Found(registerId, clusterId(), view, List.of(), ledger(registerId, last, nowNs));
    }
    View same =
        new View(
            Ballot.base(registerId) + 1,
            view.epoch(),
            view.primaryId(),
            view.members(),
            view.isForced());
    return new Found(registerId, clusterId(), same, last.former(), ledger(registerId, last, nowNs));
  }

  /**
   * What to go on with where an operator forces a node, whoever has promised anything. The primary
   * is null if its process is yet to be let in, as nobody else does that.
   */
  Found forced(Member primary, long nowNs) {
    String objection = objectionToBuild();
    if (objection != null) {
      throw new IllegalArgumentException(objection);
    }
    long registerId = nextId();
    View view = primary == null ? View.NONE : NextView.forced(Ballot.base(registerId), primary);
    return new Found(registerId, clusterId(), view, List.of(), ledger(registerId, last(), nowNs));
  }

  private long clusterId() {
    long clusterId = register.clusterId();
    for (Answer answer : answers.all()) {
      clusterId = clusterId == 0 ? answer.claim().clusterId() : clusterId;
    }
    return clusterId;
  }

  /** What was kept beside the view, and what those say who have answered. */
  private Ledger ledger(long registerId, KeptView last, long nowNs) {
    Ledger own = register.ledger();
    boolean isTold = last.view().version() > register.read().version();
    List<Seat> seats = new ArrayList<>(isTold ? last.seats() : own.seats());
    seats.replaceAll(this::nowAt);
    List<Answer> current = new ArrayList<>();
    for (Answer answer : answers.all()) {
      Member process = answer.process();
      if (isFresh(answer, nowNs) || last.needs(process) || last.home(process) != null) {
        current.add(answer);
        if (process.incarnation() != 0
            && seats.stream().noneMatch(s -> s.member().equals(process))) {
          seats.add(new Seat(process, answer.claim().home()));
        }
      }
    }
    Terms terms = isTold || own.terms() == null ? TermsRule.inForce(last, current) : own.terms();
    return new Ledger(
        Math.max(own.lastIncarnation(), Ballot.base(registerId)),
        terms,
        Seat.atMost(Ledger.MAX_SEATS, seats, last::needs),
        registerId,
        forcedNodeId(),
        wireVersion());
  }

  /** Where a process was, or where its directory is now, says an operator. */
  private Seat nowAt(Seat seat) {
    for (Answer answer : answers.all()) {
      Claim claim = answer.claim();
      boolean isOfNode = claim.nodeId() == seat.member().nodeId();
      if (isOfNode && accepted.contains(claim.nodeId()) && isHomeOf(seat.home(), claim)) {
        return new Seat(seat.member(), claim.home());
      }
    }
    return seat;
  }

  /** Whether a process of a node has answered a moment ago. */
  boolean isThere(int nodeId, long nowNs) {
    return isAnyone(nowNs, answer -> answer.claim().nodeId() == nodeId);
  }

  /** For whom, or what, it waits. */
  Verdict verdict() {
    return verdict;
  }
}
