package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.protocol.View;

/**
 * Chooses the epoch of a cold start so that no epoch is issued twice, even after a restore.
 *
 * <p>If all directories are rolled back in place, nothing in them shows it. The next epoch may then
 * have been used already, by the history that was discarded, and subscribers, links and observers
 * tell histories apart by epoch alone (O6, P6). So a watchdog process that has not yet issued an
 * epoch does not count on from the register. It takes the epoch from the wall clock, which a
 * restore does not roll back. That also puts the new epoch above the discarded ones of the same
 * ballot, so a subscriber can be told exactly where the histories diverge.
 *
 * <p>Epochs rise whatever the clock shows. If the clock is unusable, a random step keeps them
 * apart.
 */
final class RestartEpoch {
  /** 2020-01-01T00:00:00Z. A late origin keeps epochs close to the start of their ballot. */
  private static final long ORIGIN_MS = 1_577_836_800_000L;

  /** About 300 years. A clock beyond it would use up the numbers of later ballots. */
  private static final long MAX_ELAPSED_MS = 9_000_000_000_000L;

  private static final int MAX_RANDOM_STEP = 1_000_000;

  private final Register register;
  private boolean hasIssuedEpoch;

  RestartEpoch(Register register) {
    this.register = register;
  }

  /** This process has issued an epoch or drawn a ballot, so the epochs that follow are unused. */
  void onIssued() {
    hasIssuedEpoch = true;
  }

  /** The epoch for a cold start from a view. */
  long after(View view) {
    long next = NextView.nextEpoch(view);
    if (hasIssuedEpoch) {
      return next;
    }
    long elapsedMs = register.wallClockMs() - ORIGIN_MS;
    long byClock = Ballot.baseOf(view.version()) + elapsedMs;
    return byClock > next && elapsedMs < MAX_ELAPSED_MS
        ? byClock
        : next + 1 + register.draw() % MAX_RANDOM_STEP;
  }
}
