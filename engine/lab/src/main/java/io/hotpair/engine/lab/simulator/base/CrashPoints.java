package io.hotpair.engine.lab.simulator.base;

/**
 * Counts the points within a step at which a process can crash, and tracks the step's elapsed time.
 */
public final class CrashPoints {
  private final Runnable fsyncWait;
  private int countdown;
  private boolean isPowerLoss;
  private boolean hasCrashed;
  private long spentNs;

  /** Creates the crash points of a process outside the run, whose fsyncs take no time. */
  public CrashPoints() {
    this(() -> {});
  }

  /** {@code fsyncWait} blocks the calling thread for the time of one fsync. */
  public CrashPoints(Runnable fsyncWait) {
    this.fsyncWait = fsyncWait;
  }

  /** Lets the time of an fsync pass. The caller makes its data durable only afterwards. */
  public void awaitFsync() {
    requireAlive();
    fsyncWait.run();
    pass();
  }

  /** Makes every further crash point throw, because the process was killed from outside. */
  public void kill() {
    hasCrashed = true;
  }

  /** Makes the process crash when it has passed {@code atPoint} more crash points. */
  public void arm(int atPoint, boolean losesPower) {
    countdown = atPoint;
    isPowerLoss = losesPower;
  }

  public void disarm() {
    countdown = 0;
    hasCrashed = false;
  }

  public boolean hasCrashed() {
    return hasCrashed;
  }

  /** Passes a crash point, and throws {@link SimulatedCrash} if a crash is due. */
  public void pass() {
    hasCrashed |= countdown > 0 && --countdown == 0;
    requireAlive();
  }

  /** Repeats a crash, because background tasks catch every exception. */
  public void requireAlive() {
    if (hasCrashed) {
      throw new SimulatedCrash(isPowerLoss);
    }
  }

  public void spend(long ns) {
    spentNs += ns;
  }

  public void beginStep() {
    spentNs = 0;
  }

  public long spentNs() {
    return spentNs;
  }
}
