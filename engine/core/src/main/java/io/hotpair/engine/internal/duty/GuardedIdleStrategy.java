package io.hotpair.engine.internal.duty;

import io.hotpair.engine.internal.host.IsolatedFaults;
import org.agrona.concurrent.IdleStrategy;

/** The application's idle strategy. If it throws, the duty thread continues without idling. */
record GuardedIdleStrategy(IdleStrategy strategy, IsolatedFaults faults) implements IdleStrategy {
  @Override
  public void idle(int workCount) {
    try {
      strategy.idle(workCount);
    } catch (Throwable e) {
      faults.onCallbackFailed("idleStrategy", "The node keeps serving, but may use more CPU.", e);
    }
  }

  @Override
  public void idle() {
    idle(0);
  }

  @Override
  public void reset() {
    strategy.reset();
  }
}
