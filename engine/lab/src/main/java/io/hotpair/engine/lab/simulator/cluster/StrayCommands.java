package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * An operator who tries commands at any moment, on any watchdog. A plan must change nothing. A
 * decision must be rejected if it names another view, or if no watchdog waits for it (I5).
 */
final class StrayCommands {
  private static final long TYPO = 1000;

  private final SimRun sim;
  private final SimRandom random;
  private final SimWatchdog watchdog;
  private final WatchdogProtocol protocol;

  StrayCommands(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    watchdog = sim.someWatchdog(random);
    protocol = watchdog.protocol();
  }

  void send() {
    if (!watchdog.isUp() || watchdog.hasWrongBuild()) {
      return;
    }

    Object before = state();
    int nodeId = random.below(sim.parameters().nodes());
    boolean namesNode = random.happens(0.5);
    long nowNs = watchdog.monotonicNs();
    show(() ->
        OperatorTexts.describe(protocol.planPromotion(namesNode ? nodeId : SimRun.NOBODY, nowNs)));
    show(() ->
        OperatorTexts.describe(protocol.planAcceptance(namesNode ? Set.of(nodeId) : Set.of())));

    OperatorDecision.Kind kind = random.oneOf(OperatorDecision.Kind.values());
    int subject = kind == OperatorDecision.Kind.ACCEPT_REGISTER ? SimRun.NOBODY : nodeId;
    long version = copy(protocol.view().version());
    copy(protocol.view().epoch());
    if (protocol.state() != WatchdogState.FORCING) { // a promotion in progress accepts repetitions
      reject(new OperatorDecision(kind, subject, version + TYPO), random.happens(0.5));
      if (protocol.blocker().isEmpty()) {
        reject(new OperatorDecision(kind, subject, OperatorDecision.UNNAMED), false);
        reject(new OperatorDecision(kind, subject, version), true);
      } else if (kind == OperatorDecision.Kind.ACCEPT
          && protocol.blocker().get().movedDirectory(nodeId).isEmpty()) {
        reject(new OperatorDecision(kind, subject, version), true);
      }
    }

    if (!state().equals(before)) {
      throw violation("has changed from " + before + " to " + state());
    }
  }

  private Object state() {
    return List.of(protocol.state(), protocol.view(), watchdog.register().metadata());
  }

  /** Returns a number as an operator copies it from {@code hotpair status}. */
  private long copy(long version) {
    String shown = ViewNumbers.format(version);
    if (ViewNumbers.parse(shown) != version) {
      throw violation("shows version " + version + " as " + shown);
    }
    return version;
  }

  private void reject(OperatorDecision decision, boolean isConfirmed) {
    long nowNs = watchdog.monotonicNs();
    sim.line("operator", "tries " + decision);
    show(() -> {
      boolean isDone =
          isConfirmed ? protocol.confirm(decision, nowNs) : protocol.carryOut(decision, nowNs);
      throw violation((isDone ? "has carried out " : "has begun ") + decision);
    });
  }

  private void show(Supplier<String> command) {
    try {
      sim.line(watchdog.name(), command.get());
    } catch (SpentDecisionException | IllegalStateException | IllegalArgumentException e) {
      sim.line(watchdog.name(), "rejects the command: " + e.getMessage());
    }
  }

  private Violation violation(String what) {
    return new Violation("decisions-count-once", watchdog.name() + " " + what);
  }
}
