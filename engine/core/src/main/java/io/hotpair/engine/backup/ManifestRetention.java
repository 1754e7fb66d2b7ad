package io.hotpair.engine.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which of a backup's manifests are kept. A data file is kept as long as a manifest lists
 * it. The decision needs only the manifests' numbers, which are their commit times in milliseconds.
 *
 * <p>An external tool may copy the backup directory while the backup changes. To make this safe,
 * the first manifest of each {@link #PERIOD} is a checkpoint. A checkpoint is kept until the next
 * checkpoint is older than {@link #COPY_TIME}. A copy that finishes within that time therefore
 * contains one checkpoint with all its files, in whatever order the tool reads them.
 *
 * <p>At most 13 checkpoints and {@link #RECENT} other manifests are kept (L3).
 */
final class ManifestRetention {
  static final Duration COPY_TIME = Duration.ofHours(1);
  static final Duration PERIOD = Duration.ofMinutes(5);

  /**
   * The number of recent manifests to keep. They are a fallback if the newest manifest is corrupt.
   * They also let a quick copy of the backup directory be restored to a more recent point.
   */
  private static final int RECENT = 5;

  /**
   * The minimum number of manifests to keep, however old they are: the newest manifest and one
   * fallback.
   */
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
