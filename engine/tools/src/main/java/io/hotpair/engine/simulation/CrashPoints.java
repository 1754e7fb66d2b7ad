package io.hotpair.engine.simulation;

/**
 * Counts the points within a step at which a process can crash, and tracks the step's elapsed time.
 */
final class CrashPoints {
  private int countdown;
  private boolean isPowerLoss;
  private long spentNs;

  /** Makes the process crash when it has passed {@code atPoint} more crash points. */
  void arm(int atPoint, boolean losesPower) {
    countdown = atPoint;
    isPowerLoss = losesPower;
  }

  void disarm() {
    countdown = 0;
  }

  /** Passes a crash point, and throws {@link SimulatedCrash} if a crash is due. */
  void pass() {
    if (countdown > 0 && --countdown == 0) {
      throw new SimulatedCrash(isPowerLoss);
    }
  }

  void spend(long ns) {
    spentNs += ns;
  }

  void beginStep() {
    spentNs = 0;
  }

  long spentNs() {
    return spentNs;
  }
}
