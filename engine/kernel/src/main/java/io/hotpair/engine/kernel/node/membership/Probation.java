package io.hotpair.engine.kernel.node.membership;

/**
 * Decides how long this process must keep up before it rejoins the view (N3). The time grows
 * whenever the process is removed although it was running, because its links are then the likely
 * cause. The process keeps this count itself, so the count outlasts a failover, and a restart
 * clears it.
 */
public final class Probation {
  /** The third relapse costs the longest time, so that time has at most three pauses. */
  private static final int MAX_RELAPSES = 3;

  /** Each relapse multiplies the time by eight. */
  private static final int GROWTH_BITS = 3;

  /**
   * How soon after a stall a process learns of the removal that the stall has caused. A longer
   * failure-detection timeout extends this time, because the watchdog may then be distant.
   */
  static final long EXCUSE_NS = 50_000_000;

  /**
   * The limits of a probation.
   *
   * @param longestNs the longest probation, and the time after which one relapse is forgotten.
   * @param stallNs the shortest gap between two duty cycles that can explain a removal.
   */
  public record Limits(long longestNs, long stallNs) {
    public static final Limits NONE = new Limits(0, 0);
  }

  private final Limits limits;
  private int relapses;
  private long changedNs;
  private long tickedNs;
  private long stalledNs;
  private long stallLengthNs;
  private boolean wasMember;
  private long lastProbe;

  Probation(Limits limits) {
    this.limits = limits;
  }

  /**
   * Call this in every tick. Returns true if the process has just relapsed for at least the second
   * time.
   */
  public boolean onTick(boolean isMember, long primarySilentNs, long nowNs) {
    if (nowNs - tickedNs >= limits.stallNs()) {
      stallLengthNs = nowNs - tickedNs;
      stalledNs = nowNs;
    }
    tickedNs = nowNs;
    boolean isExcused =
        nowNs - stalledNs <= Math.max(EXCUSE_NS, limits.stallNs())
            && primarySilentNs / 2 <= stallLengthNs;
    boolean isRelapse = wasMember && !isMember && !isExcused;
    wasMember = isMember;
    if (isRelapse) {
      onRelapse(nowNs);
    } else if (relapses > 0 && nowNs - changedNs >= limits.longestNs()) {
      relapses--;
      changedNs = nowNs;
    }
    return isRelapse && relapses > 1;
  }

  /**
   * Lengthens the probation. A disk that hangs counts even outside the view, because it would hold
   * up commits during each admission (D3).
   */
  public void onRelapse(long nowNs) {
    relapses = Math.min(MAX_RELAPSES, relapses + 1);
    changedNs = nowNs;
  }

  /** Notes that no link causes a removal now: the site is inactive (X1), or the disk hangs (D3). */
  public void excuse() {
    wasMember = false;
  }

  public long lengthNs() {
    return relapses == 0 ? 0 : limits.longestNs() >> (GROWTH_BITS * (MAX_RELAPSES - relapses));
  }

  public void onProbe(long token) {
    lastProbe = token;
  }

  /** Returns the token of the last full-size probe that has arrived, or 0. */
  public long lastProbe() {
    return lastProbe;
  }
}
