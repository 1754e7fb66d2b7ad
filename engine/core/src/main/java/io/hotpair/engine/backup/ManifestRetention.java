package io.hotpair.engine.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which manifests stay, and thereby which files. A manifest's number is the time of its
 * commit in milliseconds, so the decision needs only the names.
 *
 * <p>The first manifest of each period is a checkpoint. It stays until the next checkpoint is older
 * than {@link #COPY_TIME}. So the checkpoint that is the newest when a copy starts outlives that
 * copy, and the copy has all of its files, in whatever order it lists and reads them.
 *
 * <p>At most 13 checkpoints and {@link #RECENT} other manifests stay (L3).
 */
final class ManifestRetention {
  static final Duration COPY_TIME = Duration.ofHours(1);
  static final Duration PERIOD = Duration.ofMinutes(5);

  /** These serve as a fallback for a corrupt manifest, and let a short copy lose less. */
  private static final int RECENT = 5;

  /** The newest manifest and one spare stay even if runs are rare. */
  private static final int ALWAYS = 2;

  private ManifestRetention() {}

  /** Returns the next manifest's number, which rises even if the clock was set back. */
  static long nextNumber(List<Long> newestFirst, Instant now) {
    return Math.max(newestFirst.isEmpty() ? 1 : newestFirst.get(0) + 1, now.toEpochMilli());
  }

  /** Returns the numbers of the manifests to keep, newest first. */
  static List<Long> kept(List<Long> newestFirst, Instant now) {
    long cutoff = now.minus(COPY_TIME).toEpochMilli();
    long nextCheckpoint = Long.MAX_VALUE;
    List<Long> kept = new ArrayList<>();
    for (int i = 0; i < newestFirst.size() && (i < ALWAYS || nextCheckpoint > cutoff); i++) {
      long number = newestFirst.get(i);
      boolean isCheckpoint =
          i + 1 == newestFirst.size() || period(newestFirst.get(i + 1)) != period(number);
      if (isCheckpoint || i < RECENT) {
        kept.add(number);
      }
      if (isCheckpoint) {
        nextCheckpoint = number;
      }
    }
    return kept;
  }

  private static long period(long number) {
    return number / PERIOD.toMillis();
  }
}
