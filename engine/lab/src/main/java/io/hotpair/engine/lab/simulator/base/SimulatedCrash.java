package io.hotpair.engine.lab.simulator.base;

/** Thrown through the production code at the point where a simulated process crashes. */
public final class SimulatedCrash extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isPowerLoss;

  public SimulatedCrash(boolean isPowerLoss) {
    super("crash", null, false, false);
    this.isPowerLoss = isPowerLoss;
  }

  public boolean isPowerLoss() {
    return isPowerLoss;
  }
}
