package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes that only watch (P12): they are let in, and told views after everybody else. They are
 * in none of the tables by which it is decided who carries on, and the register knows nothing of
 * them; so whatever becomes of them changes nothing for the nodes.
 */
public final class Observers {
  private static final NodeReport NOTHING = new NodeReport();

  private final Register register;
  private final Fencing fencing;
  private final ViewSender sender;
  private final WatchdogEvents events;
  private final WatchdogTimings timings;
  private final List<Watched> observers = new ArrayList<>();

  private static final class Watched {
    private final NodeReport report = new NodeReport();
    private final Claim claim;
    private final long incarnation;
    private long heardAtNs;
    private long toldAtNs;

    Watched(Claim claim, long incarnation, long nowNs) {
      this.claim = claim;
      this.incarnation = incarnation;
      heardAtNs = nowNs;
      toldAtNs = nowNs;
    }

    /** A process that another watchdog has let in goes by the number that it got there. */
    boolean isOf(Claim said) {
      boolean isKnown = said.incarnation() == 0 || said.incarnation() == incarnation;
      return isKnown && said.processId() == claim.processId();
    }
  }

  Observers(
      Register register,
      Fencing fencing,
      ViewSender sender,
      WatchdogEvents events,
      WatchdogTimings timings) {
    this.register = register;
    this.fencing = fencing;
    this.sender = sender;
    this.events = events;
    this.timings = timings;
  }

  /** Answers a process that wants to watch, or does already and says who it is. */
  Welcome answer(Claim claim, View view, long nowNs) {
    String objection = objection(claim, view, nowNs);
    if (objection != null) {
      events.turnedAway(claim.nodeId(), objection, nowNs);
      return fencing.welcome(0, objection);
    }
    Watched observer = find(claim.nodeId());
    if (observer == null || !observer.isOf(claim)) {
      long incarnation = claim.incarnation() == 0 ? next(claim) : claim.incarnation();
      observers.remove(observer);
      observer = new Watched(claim, incarnation, nowNs);
      observers.add(observer);
      events.letIn(claim.nodeId(), incarnation, claim.home().label(), nowNs);
    }
    return fencing.welcome(observer.incarnation, "");
  }

  private String objection(Claim claim, View view, long nowNs) {
    if (register.nodeIds().contains(claim.nodeId())) {
      return "node "
          + claim.nodeId()
          + " may carry on, says the register, and is an observer, says hotpair.observers at "
          + claim.home().label()
          + ": give observers ids that no node has";
    }
    // A register that was migrated or taken over may have terms, and no version of the wire yet.
    if (register.ledger().terms() == null || register.ledger().wireVersion() == 0) {
      return "observer " + claim.nodeId() + " has nobody to follow: start the nodes";
    }
    Watched observer = find(claim.nodeId());
    boolean isOther = observer != null && observer.claim.processId() != claim.processId();
    boolean isDead = isOther && observer.claim.home().isTakenOverBy(claim.home());
    if (isOther && !isDead && nowNs - observer.heardAtNs < timings.startPatienceNs()) {
      return "observer "
          + claim.nodeId()
          + " is there already: "
          + observer.claim.home().label()
          + "; this is "
          + claim.home().label()
          + ": stop one of them, or give it another hotpair.node.id";
    }
    return fencing.objectionToPair(claim, view, nowNs);
  }

  /**
   * Above that of each process which the others may have heard of this node. It is kept nowhere:
   * nobody's commits rest on what the process holds.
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

  /** Tells them the view until they have it, and then as a sign of life. */
  void onTick(View view, long nowNs) {
    for (int i = 0; i < observers.size(); i++) {
      Watched observer = observers.get(i);
      boolean isHeard = nowNs - observer.heardAtNs < timings.startPatienceNs();
      if (isHeard && nowNs - observer.toldAtNs >= timings.keepAliveIntervalNs()) {
        observer.toldAtNs = nowNs;
        sender.tell(view, observer.claim.nodeId(), observer.incarnation);
      }
    }
  }

  private Watched find(int nodeId) {
    for (int i = 0; i < observers.size(); i++) {
      if (observers.get(i).claim.nodeId() == nodeId) {
        return observers.get(i);
      }
    }
    return null;
  }

  /**
   * What was last heard of an observer, not to be kept; with incarnation 0 if it was never heard.
   */
  public NodeReport report(int nodeId) {
    Watched observer = find(nodeId);
    return observer == null ? NOTHING : observer.report;
  }

  /** For how long an observer has been silent; {@link Long#MAX_VALUE} if it was never heard. */
  public long silentNs(int nodeId, long nowNs) {
    Watched observer = find(nodeId);
    return observer == null || observer.report.incarnation() == 0
        ? Long.MAX_VALUE
        : nowNs - observer.heardAtNs;
  }
}
