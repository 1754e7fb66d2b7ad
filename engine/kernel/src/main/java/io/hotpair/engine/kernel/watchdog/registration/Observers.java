package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.RejectionTexts;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Registers observers and sends views to them (P12). Observers cannot affect the nodes, because
 * they are not stored in the register and have no part in view changes.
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
    private final RegistrationRequest request;
    private final long incarnation;
    private long heardAtNs;
    private long sentAtNs;

    Watched(RegistrationRequest request, long incarnation, long nowNs) {
      this.request = request;
      this.incarnation = incarnation;
      heardAtNs = nowNs;
      sentAtNs = nowNs;
    }

    /**
     * Returns whether a registration request is from this observer's process, and has no
     * conflicting incarnation. The request may carry an incarnation that another watchdog assigned.
     */
    boolean isOf(RegistrationRequest other) {
      boolean isKnown = other.incarnation() == 0 || other.incarnation() == incarnation;
      return isKnown && other.processId() == request.processId();
    }
  }

  public Observers(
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
  public RegistrationResponse answer(RegistrationRequest request, View view, long nowNs) {
    String objection = objection(request, view, nowNs);
    if (objection != null) {
      events.registrationRefused(request.nodeId(), objection, nowNs);
      return registrar.reject(objection);
    }
    Watched observer = find(request.nodeId());
    if (observer == null || !observer.isOf(request)) {
      long incarnation = request.incarnation() == 0 ? next(request) : request.incarnation();
      observers.remove(observer);
      observer = new Watched(request, incarnation, nowNs);
      observers.add(observer);
      events.registered(request.nodeId(), incarnation, request.storage().label(), nowNs);
    }
    return registrar.accept(observer.incarnation);
  }

  private String objection(RegistrationRequest request, View view, long nowNs) {
    if (register.nodeIds().contains(request.nodeId())) {
      return RejectionTexts.observerWithNodeId(request);
    }
    // After a migration or a takeover, the register may have a configuration but no wire version.
    if (register.metadata().configuration() == null || register.metadata().wireVersion() == 0) {
      return RejectionTexts.observerBeforeNodes(request);
    }
    Watched observer = find(request.nodeId());
    boolean isOther = observer != null && observer.request.processId() != request.processId();
    boolean isDead = isOther && observer.request.storage().isSameDirectoryAs(request.storage());
    if (isOther && !isDead && nowNs - observer.heardAtNs < timings.startPatienceNs()) {
      return RejectionTexts.duplicate(request, observer.request.storage());
    }
    return registrar.mismatch(request, view, nowNs);
  }

  /**
   * Returns a new incarnation for an observer, higher than any incarnation that its peers may know
   * for it. The incarnation is not stored durably, because no commit depends on an observer.
   */
  private long next(RegistrationRequest request) {
    long last = Math.max(register.metadata().lastIncarnation(), request.opening());
    for (Watched observer : observers) {
      last = Math.max(last, observer.incarnation);
    }
    return last + 1;
  }

  public void onHeartbeat(NodeReport report, long nowNs) {
    Watched observer = find(report.nodeId());
    if (observer != null && observer.incarnation == report.incarnation()) {
      observer.report.copyFrom(report);
      observer.heardAtNs = nowNs;
    }
  }

  /**
   * Resends the view to each live observer at a regular interval. These messages also serve as the
   * watchdog's heartbeat.
   */
  public void onTick(View view, long nowNs) {
    for (int i = 0; i < observers.size(); i++) {
      Watched observer = observers.get(i);
      boolean isHeard = nowNs - observer.heardAtNs < timings.startPatienceNs();
      if (isHeard && nowNs - observer.sentAtNs >= timings.keepAliveIntervalNs()) {
        observer.sentAtNs = nowNs;
        sender.remind(view, observer.request.nodeId(), observer.incarnation);
      }
    }
  }

  /**
   * Returns the size and the limit of the table of observers. The table has at most one entry for
   * each valid node id.
   */
  public TableSize tableSize() {
    return new TableSize("observers", observers.size(), NodeIds.MAX);
  }

  private Watched find(int nodeId) {
    for (int i = 0; i < observers.size(); i++) {
      if (observers.get(i).request.nodeId() == nodeId) {
        return observers.get(i);
      }
    }
    return null;
  }

  /**
   * Returns an observer's last heartbeat. If there has been no heartbeat, the report has
   * incarnation 0. The returned object is reused.
   */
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
