package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Registers observers and sends them views (P12). Observers are in none of the tables that decide
 * which nodes serve, and not in the register, so they cannot affect the nodes.
 */
public final class Observers {
  private static final NodeReport NOTHING = new NodeReport();

  private final Register register;
  private final Registrar registrar;
  private final ViewSender sender;
  private final WatchdogEvents events;
  private final WatchdogTimings timings;
  private final List<Watched> observers = new ArrayList<>();

  private static final class Watched {
    private final NodeReport report = new NodeReport();
    private final Claim claim;
    private final long incarnation;
    private long heardAtNs;
    private long sentAtNs;

    Watched(Claim claim, long incarnation, long nowNs) {
      this.claim = claim;
      this.incarnation = incarnation;
      heardAtNs = nowNs;
      sentAtNs = nowNs;
    }

    /** A process that another watchdog registered keeps its incarnation. */
    boolean isOf(Claim other) {
      boolean isKnown = other.incarnation() == 0 || other.incarnation() == incarnation;
      return isKnown && other.processId() == claim.processId();
    }
  }

  Observers(
      Register register,
      Registrar registrar,
      ViewSender sender,
      WatchdogEvents events,
      WatchdogTimings timings) {
    this.register = register;
    this.registrar = registrar;
    this.sender = sender;
    this.events = events;
    this.timings = timings;
  }

  /** Answers an observer's request to register, or to confirm its registration. */
  Welcome answer(Claim claim, View view, long nowNs) {
    String objection = objection(claim, view, nowNs);
    if (objection != null) {
      events.turnedAway(claim.nodeId(), objection, nowNs);
      return registrar.reject(objection);
    }
    Watched observer = find(claim.nodeId());
    if (observer == null || !observer.isOf(claim)) {
      long incarnation = claim.incarnation() == 0 ? next(claim) : claim.incarnation();
      observers.remove(observer);
      observer = new Watched(claim, incarnation, nowNs);
      observers.add(observer);
      events.registered(claim.nodeId(), incarnation, claim.home().label(), nowNs);
    }
    return registrar.accept(observer.incarnation);
  }

  private String objection(Claim claim, View view, long nowNs) {
    if (register.nodeIds().contains(claim.nodeId())) {
      return RejectionTexts.observerWithNodeId(claim);
    }
    // After a migration or a takeover, the register may have a configuration but no wire version.
    if (register.ledger().terms() == null || register.ledger().wireVersion() == 0) {
      return RejectionTexts.observerBeforeNodes(claim);
    }
    Watched observer = find(claim.nodeId());
    boolean isOther = observer != null && observer.claim.processId() != claim.processId();
    boolean isDead = isOther && observer.claim.home().isTakenOverBy(claim.home());
    if (isOther && !isDead && nowNs - observer.heardAtNs < timings.startPatienceNs()) {
      return RejectionTexts.duplicate(claim, observer.claim.home());
    }
    return registrar.mismatch(claim, view, nowNs);
  }

  /**
   * An incarnation above any that peers may know for this observer. It is not stored, because no
   * commit depends on an observer.
   */
  private long next(Claim claim) {
    long last = Math.max(register.ledger().lastIncarnation(), claim.opening());
    for (Watched observer : observers) {
      last = Math.max(last, observer.incarnation);
    }
    return last + 1;
  }

  void onHeartbeat(NodeReport report, long nowNs) {
    Watched observer = find(report.nodeId());
    if (observer != null && observer.incarnation == report.incarnation()) {
      observer.report.copyFrom(report);
      observer.heardAtNs = nowNs;
    }
  }

  /** Sends the view regularly, which is also the watchdog's heartbeat. */
  void onTick(View view, long nowNs) {
    for (int i = 0; i < observers.size(); i++) {
      Watched observer = observers.get(i);
      boolean isHeard = nowNs - observer.heardAtNs < timings.startPatienceNs();
      if (isHeard && nowNs - observer.sentAtNs >= timings.keepAliveIntervalNs()) {
        observer.sentAtNs = nowNs;
        sender.tell(view, observer.claim.nodeId(), observer.incarnation);
      }
    }
  }

  /** There is one entry for each node id, and decoders accept valid ids only. */
  TableSize tableSize() {
    return new TableSize("observers", observers.size(), NodeIds.MAX);
  }

  private Watched find(int nodeId) {
    for (int i = 0; i < observers.size(); i++) {
      if (observers.get(i).claim.nodeId() == nodeId) {
        return observers.get(i);
      }
    }
    return null;
  }

  /** An observer's last heartbeat, with incarnation 0 if there was none. The object is reused. */
  public NodeReport report(int nodeId) {
    Watched observer = find(nodeId);
    return observer == null ? NOTHING : observer.report;
  }

  /**
   * Returns how long an observer has been silent, or {@link Long#MAX_VALUE} if it has never sent a
   * heartbeat.
   */
  public long silentNs(int nodeId, long nowNs) {
    Watched observer = find(nodeId);
    return observer == null || observer.report.incarnation() == 0
        ? Long.MAX_VALUE
        : nowNs - observer.heardAtNs;
  }
}
