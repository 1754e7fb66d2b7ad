package io.hotpair.transport.driver;

import java.util.function.IntSupplier;
import org.agrona.concurrent.IdleStrategy;

/** Runs a task on one of a driver's threads, which calls its idle strategy after every cycle. */
record AfterEachCycle(IdleStrategy strategy, IntSupplier task) implements IdleStrategy {
  @Override
  public void idle(int workCount) {
    strategy.idle(workCount + task.getAsInt());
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
