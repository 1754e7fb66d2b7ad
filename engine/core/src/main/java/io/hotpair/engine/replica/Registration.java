package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HomeReader;
import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.ReplacedProcessException;
import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.wire.ClaimFrame;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.internal.wire.WelcomeFrame;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.Membership;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.ControlPublisher;
import io.hotpair.transport.Topology;
import io.hotpair.transport.sbe.WelcomeDecoder;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The way in: asks the watchdog, again and again, until this process is let in and has an
 * incarnation. Until then it takes part in nothing. Sequencing thread.
 *
 * <p>While it is no member, or does not hear the watchdog, it says who it is all the same: a
 * register that took the place of another one need not know it, and a later process may have its
 * place.
 *
 * <p>A directory that never took part belongs to no pair yet. So that it does not get into a wrong
 * one it waits for a moment, and goes in nowhere if two pairs of its name would let it in.
 */
final class Registration {
  private static final long ASK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long REMIND_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The watchdog takes who has not said it for a second to be away. */
  private static final long SPEAKS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  /** For so long a new directory looks for another pair that would let it in. */
  private static final long LISTENING_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final String NOTICE = "letIn";

  private final ClaimFrame claim;
  private final MembershipKeeper keeper;
  private final Membership membership;
  private final FollowedRegister register;
  private final ClusterId cluster;
  private final Node node;
  private final EventLog log;
  private final long listeningNs;
  private final KeptRegister kept;
  private final Map<Long, Welcome> open = new TreeMap<>();
  private long openSinceNs;
  private long nextNs;
  private long spokenAtNs;
  private boolean isAsked;
  private boolean isTurnedAway;
  private long knownTo;
  private String whyNobodyServes = "";

  Registration(
      ReplicaContext context,
      ChronicleJournal journal,
      MembershipKeeper keeper,
      ClusterId cluster,
      Node node) {
    this.keeper = keeper;
    membership = keeper.membership;
    register = keeper.register;
    this.cluster = cluster;
    this.node = node;
    log = context.eventLog;
    listeningNs = context.isInTest ? 0 : LISTENING_NS;
    claim = claimOf(context.checked, journal, membership);
    if (membership.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(membership.clusterId());
    }
    spokenAtNs = own().startedNs();
    KeptViewFile file = KeptViewFile.open(membership.directory());
    kept = new KeptRegister(register, file, file.found(), file.foundNewcomer());
    node.keep(kept);
  }

  /** What this process says of itself: who it is, where, and what its journal holds. */
  private static ClaimFrame claimOf(
      ReplicaSettings settings, ChronicleJournal journal, Membership membership) {
    Topology topology = settings.host.topology();
    String address =
        topology.mode() == Topology.Mode.UNICAST
            ? topology.host(settings.nodeId)
            : settings.all.get(Setting.INTERFACE);
    boolean isSingle = settings.all.getBoolean(Setting.VOLUME_SINGLE);
    Home home = HomeReader.read(journal.lockFile(), address, membership.volumeId(), isSingle);
    Claim claim =
        new Claim(
            settings.nodeId,
            ThreadLocalRandom.current().nextLong(),
            System.nanoTime(),
            0,
            membership.clusterId(),
            membership.registerId(),
            journal.incarnation(),
            membership.version(),
            new Position(journal.epochs().lastEpoch(), journal.lastSequence()),
            settings.pipeline.terms(),
            SpeaksFrame.OWN,
            journal.hasLostWrites() ? home.withLostWrites() : home,
            settings.isObserver);
    return new ClaimFrame(settings.clusterName, claim);
  }

  boolean isPassed() {
    return node.protocol().incarnation() != 0;
  }

  /** Whether the watchdog is there, and does not let this process in. */
  boolean isTurnedAway() {
    return isTurnedAway;
  }

  /** What the watchdog has said of it; empty if nothing. */
  String whyNobodyServes() {
    return whyNobodyServes;
  }

  int onDuty(ControlPublisher publisher, long nowNs) {
    answer(publisher, nowNs);
    if (nowNs - spokenAtNs >= SPEAKS_INTERVAL_NS && isPassed()) {
      spokenAtNs = nowNs;
      SpeaksFrame.send(publisher, own().nodeId(), node.protocol().incarnation(), own().wire());
    }
    if (knownTo == register.id() && node.protocol().isWatchedMember(nowNs)) {
      return 0;
    }
    if (!isPassed()) {
      goIn(nowNs);
    }
    if (isAsked && nowNs - nextNs < 0) {
      return 0;
    }
    isAsked = true;
    nextNs = nowNs + (isPassed() ? REMIND_INTERVAL_NS : ASK_INTERVAL_NS);
    new ClaimFrame(claim.clusterName(), now(isToAskAnew() ? 0 : node.protocol().incarnation()))
        .encode(publisher.beginJoin(), publisher.maxBodyLength());
    return publisher.send() ? 1 : 0;
  }

  /** Says to a watchdog that may have to decide what is kept here, and whom this node follows. */
  private void answer(ControlPublisher publisher, long nowNs) {
    KeptRegister.Question question = kept.takeQuestion();
    boolean isOfPair =
        question != null
            && membership.clusterId() != ClusterId.UNKNOWN
            && (question.clusterId() == ClusterId.UNKNOWN
                ? claim.isFor(question.clusterName())
                : question.clusterId() == membership.clusterId());
    if (!isOfPair || own().isObserver()) {
      return;
    }
    if (question.clusterId() != ClusterId.UNKNOWN) {
      register.hears(question.registerId());
    }
    long ageNs = nowNs - own().startedNs();
    Claim self = now(node.protocol().incarnation());
    Promise promise = kept.promise(self, Math.min(ageNs, node.protocol().watchdogSilentNs(nowNs)));
    PromiseFrame.encode(publisher.beginPromise(), publisher.maxBodyLength(), promise);
    publisher.send();
    // Watchdogs do not hear each other.
    SpeaksFrame.send(publisher, question.speakerId(), 0, question.wire());
  }

  private Claim now(long incarnation) {
    return own().as(incarnation).following(membership.clusterId(), register.id());
  }

  /** Another watchdog decides than the one that let this process in, and it is no member. */
  private boolean isToAskAnew() {
    long incarnation = node.protocol().incarnation();
    return incarnation != 0
        && !own().isObserver()
        && incarnation < Ballot.base(register.id())
        && !node.protocol().view().names(own().nodeId(), incarnation);
  }

  /** A watchdog has answered some process. */
  void onWelcome(WelcomeDecoder frame) {
    boolean isOwn = frame.targetId() == own().nodeId() && frame.processId() == own().processId();
    if (!isOwn || frame.registerId() < register.id()) {
      return;
    }
    if (isPassed() && !isToAskAnew()) {
      if (frame.incarnation() == 0) {
        throw new ReplacedProcessException(WelcomeFrame.decode(frame).reason());
      }
      knownTo = frame.registerId();
      whyNobodyServes = WelcomeFrame.decode(frame).reason();
      return;
    }
    Welcome answer = WelcomeFrame.decode(frame);
    if (isPassed()) {
      if (answer.incarnation() > node.protocol().incarnation()) {
        knownTo = answer.registerId();
        log.event("letIn", "incarnation", answer.incarnation(), "again", true);
        node.letIn(answer.incarnation());
      }
    } else if (answer.isLetIn()) {
      open.put(answer.clusterId(), answer);
    } else if (open.isEmpty()) {
      isTurnedAway = true;
      whyNobodyServes = "node " + own().nodeId() + " is not let in: " + answer.reason();
      log.notices().raise(NOTICE, "this node is not let in: " + answer.reason());
    }
  }

  private void goIn(long nowNs) {
    if (open.isEmpty()) {
      openSinceNs = nowNs;
      return;
    }
    boolean isAtHome = own().clusterId() != 0;
    if (!isAtHome && nowNs - openSinceNs < listeningNs) {
      return;
    }
    if (open.size() > 1) {
      log.notices()
          .raise(
              NOTICE,
              "two pairs named "
                  + claim.clusterName()
                  + " are on this network ("
                  + String.join(", ", open.keySet().stream().map(ClusterId::text).toList())
                  + "), and both would let this new node in: give each pair a hotpair.cluster of"
                  + " its own");
      open.clear();
      return;
    }
    Welcome answer = open.values().iterator().next();
    // What the directory belongs to is on its disk before the node takes part.
    keeper.join(answer.clusterId(), answer.registerId());
    cluster.set(answer.clusterId());
    knownTo = answer.registerId();
    isTurnedAway = false;
    whyNobodyServes = "";
    log.notices().clear(NOTICE);
    String pair = ClusterId.text(answer.clusterId());
    log.event("letIn", "incarnation", answer.incarnation(), "pair", pair);
    node.letIn(answer.incarnation());
  }

  private Claim own() {
    return claim.claim();
  }
}
