package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.PromiseDecoder;

/**
 * A watchdog that runs with a copy of the register and receives the same frames as the original.
 */
final class SecondWatchdog implements ViewSender {
  private final SimRegister register;
  private final WatchdogProtocol protocol;

  private final WatchdogWire wire;
  private final SimClock clock;
  private final SimRun sim;

  SecondWatchdog(SimRun sim, SimRegister register, Roster roster, SimClock clock) {
    this.sim = sim;
    this.register = register;
    this.clock = clock;
    WatchdogTimings timings = sim.parameters().watchdogTimings();
    protocol =
        new WatchdogProtocol(
            register, roster, this, WatchdogEvents.NONE, timings, clock.monotonicNs(sim.nowNs()));
    wire = new WatchdogWire(sim, register, roster, clock, (frame, need) -> {});
    wire.deliverTo(protocol);
  }

  @Override
  public void tell(View view, int nodeId, long incarnation) {
    throw new Violation("one-register", "a copy of the register tells " + view);
  }

  @Override
  public void answer(RegistrationRequest request, RegistrationResponse answer) {
    if (answer.isAccepted()) {
      throw new Violation(
          "one-register", "a copy of the register lets node " + request.nodeId() + " in");
    }
  }

  /**
   * Delivers a frame to this watchdog. Promises are dropped, because they are meant for the
   * original watchdog: no node receives this watchdog's requests.
   */
  void receive(Frame frame) {
    if (!frame.is(PromiseDecoder.TEMPLATE_ID)) {
      wire.receive(frame);
      protocol.onTick(clock.monotonicNs(sim.nowNs()));
    }
  }

  SimRegister register() {
    return register;
  }
}
