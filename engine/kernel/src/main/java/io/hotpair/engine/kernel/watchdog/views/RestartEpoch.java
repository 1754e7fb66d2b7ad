package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.protocol.View;

/**
 * Chooses the epoch of a first start or a cold start so that no epoch is issued twice, even after a
 * restore.
 *
 * <p>If all directories are replaced with older copies, the cluster cannot detect the rollback. The
 * discarded history may already have used the register's next epoch. Reusing that epoch is unsafe,
 * because subscribers, links and observers distinguish histories only by epoch (O6, P6).
 *
 * <p>A watchdog process therefore derives its first epoch from the wall clock, which a restore does
 * not roll back. The new epoch is then higher than the discarded epochs of the same ballot, so a
 * subscriber can learn exactly where the histories diverge.
 *
 * <p>Epochs increase even if the clock is wrong. If the clock is unusable, the epoch increases by a
 * random amount, which makes reuse unlikely.
 */
public final class RestartEpoch {
  /**
   * The time from which clock-based epochs count: 2020-01-01T00:00:00Z. A recent origin keeps the
   * epoch numbers small.
   */
  private static final long ORIGIN_MS = 1_577_836_800_000L;

  /**
   * The maximum plausible time since the origin, about 300 years. A larger clock value would
   * produce epochs in the range of later ballots.
   */
  private static final long MAX_ELAPSED_MS = 9_000_000_000_000L;

  private static final int MAX_RANDOM_STEP = 1_000_000;

  private final Register register;
  private boolean hasIssuedEpoch;

  public RestartEpoch(Register register) {
    this.register = register;
  }

  /**
   * Records that this process has issued an epoch or started a new ballot. Later cold starts can
   * then simply increment the epoch, because the following epochs are unused.
   */
  public void onIssued() {
    hasIssuedEpoch = true;
  }

  /**
   * Returns the first epoch of a new cluster. A subscriber of an earlier cluster at the same
   * addresses must not find its own epoch again (O11). A later ballot's base is random already.
   */
  long first(long base) {
    return base > 0 ? base + 1 : unusedFrom(0, 1);
  }

  /** Returns the epoch for a cold start that follows the given view. */
  long after(View view) {
    long next = NextView.nextEpoch(view);
    return hasIssuedEpoch ? next : unusedFrom(Ballot.baseOf(view.version()), next);
  }

  private long unusedFrom(long base, long next) {
    long elapsedMs = register.wallClockMs() - ORIGIN_MS;
    long byClock = base + elapsedMs;
    return byClock >= next && elapsedMs < MAX_ELAPSED_MS
        ? byClock
        : next + 1 + register.draw() % MAX_RANDOM_STEP;
  }
}
