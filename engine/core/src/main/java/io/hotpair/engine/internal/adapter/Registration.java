package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.ReplacedProcessException;
import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.wire.ClaimFrame;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.internal.wire.WelcomeFrame;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.ControlPublisher;
import io.hotpair.transport.sbe.WelcomeDecoder;
import java.util.Map;
import java.util.TreeMap;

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
public final class Registration {
  private static final String NOTICE = "letIn";

  private final ClaimFrame claim;
  private final MembershipKeeper keeper;
  private final MembershipKeeper.Store membership;
  private final FollowedRegister register;
  private final ClusterId cluster;
  private final Node node;
  private final AdapterLog log;
  private final RegistrationTimings timings;
  private final KeptRegister kept;
  private final Map<Long, Welcome> open = new TreeMap<>();
  private long openSinceNs;
  private long nextNs;
  private long spokenAtNs;
  private boolean isAsked;
  private boolean isTurnedAway;
  private long knownTo;
  private String whyNobodyServes = "";

  Registration(AdapterSettings settings, Claim own, AdapterParts parts) {
    keeper = parts.keeper();
    membership = keeper.stored();
    register = keeper.register();
    cluster = parts.cluster();
    node = parts.node();
    kept = node.keptRegister();
    log = parts.log();
    timings = settings.registration();
    claim = new ClaimFrame(settings.clusterName(), own);
    if (membership.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(membership.clusterId());
    }
    spokenAtNs = own.startedNs();
  }

  public boolean isPassed() {
    return node.protocol().incarnation() != 0;
  }

  /** Whether the watchdog is there, and does not let this process in. */
  public boolean isTurnedAway() {
    return isTurnedAway;
  }

  /** What the watchdog has said of it; empty if nothing. */
  String whyNobodyServes() {
    return whyNobodyServes;
  }

  public int onDuty(ControlPublisher publisher, long nowNs) {
    answer(publisher, nowNs);
    if (nowNs - spokenAtNs >= timings.versionsNs() && isPassed()) {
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
    nextNs = nowNs + (isPassed() ? timings.reminderNs() : timings.retryNs());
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
      whyNobodyServes =
          "the watchdog refuses to register node " + own().nodeId() + ": " + answer.reason();
      log.notices()
          .raise(
              NoticeCode.REGISTRATION_REFUSED,
              NOTICE,
              "The watchdog refuses to register this node, so it does not serve: "
                  + answer.reason());
    }
  }

  private void goIn(long nowNs) {
    if (open.isEmpty()) {
      openSinceNs = nowNs;
      return;
    }
    boolean isAtHome = own().clusterId() != 0;
    if (!isAtHome && nowNs - openSinceNs < timings.discoveryNs()) {
      return;
    }
    if (open.size() > 1) {
      log.notices()
          .raise(
              NoticeCode.CLUSTER_AMBIGUOUS,
              NOTICE,
              "Two clusters named "
                  + claim.clusterName()
                  + " are on this network ("
                  + String.join(", ", open.keySet().stream().map(ClusterId::text).toList())
                  + "). This new node joins neither. Give each cluster its own hotpair.cluster.");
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
