package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.ViewSender;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogEvents;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.View;

/** A watchdog that runs with a copy of the register, and hears all that the first one hears. */
final class SecondWatchdog implements ViewSender {
  private final SimRegister register;
  private final WatchdogProtocol protocol;

  SecondWatchdog(SimRegister register, Roster roster, WatchdogTimings timings, long nowNs) {
    this.register = register;
    protocol = new WatchdogProtocol(register, roster, this, WatchdogEvents.NONE, timings, nowNs);
  }

  @Override
  public void tell(View view, int nodeId, long incarnation) {
    throw new Violation("one-register", "a copy of the register tells " + view);
  }

  @Override
  public void answer(Claim claim, Welcome answer) {
    if (answer.isLetIn()) {
      throw new Violation(
          "one-register", "a copy of the register lets node " + claim.nodeId() + " in");
    }
  }

  void onHeartbeat(NodeReport report, long nowNs) {
    protocol.onHeartbeat(report, nowNs);
    protocol.onTick(nowNs);
  }

  void onClaim(Claim claim, long nowNs) {
    protocol.onClaim(claim, nowNs);
  }

  SimRegister register() {
    return register;
  }
}
