package io.hotpair.engine.lab.simulator.base;

/** The two clocks of one process: a monotonic one that drifts, and a wall clock that also jumps. */
public final class SimClock {
  private static final long EPOCH_NS = 1_700_000_000_000_000_000L;

  private final long monotonicOffsetNs;
  private final double rate;
  private long wallOffsetNs;

  SimClock(long monotonicOffsetNs, double rate, long wallOffsetNs) {
    this.monotonicOffsetNs = monotonicOffsetNs;
    this.rate = rate;
    this.wallOffsetNs = wallOffsetNs;
  }

  /**
   * Creates a clock with random offsets and drift.
   *
   * @param ofBoot the generator for the monotonic clock's offset and for the drift.
   * @param ofWallClock the generator for the wall clock's offset.
   */
  public static SimClock random(SimRandom ofBoot, SimRandom ofWallClock) {
    return new SimClock(
        ofBoot.between(-(1L << 40), 1L << 40),
        ofBoot.between(0.999, 1.001),
        ofWallClock.between(-50_000_000L, 50_000_000L));
  }

  public long monotonicNs(long simNs) {
    return monotonicOffsetNs + (long) (simNs * rate);
  }

  public long wallNs(long simNs) {
    return EPOCH_NS + wallOffsetNs + (long) (simNs * rate);
  }

  /** Returns the true wall-clock time. */
  public static long trueNs(long simNs) {
    return EPOCH_NS + simNs;
  }

  public void jump(long byNs) {
    wallOffsetNs += byNs;
  }
}
