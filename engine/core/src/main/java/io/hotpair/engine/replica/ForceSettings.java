package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.node.Durability;
import java.util.concurrent.TimeUnit;

/**
 * When the journal is brought to the disk, beside what {@link Durability} asks for; checked.
 *
 * @param records after how many it is forced; 0: not by their number.
 * @param intervalNs after which time it is forced, in ns; 0: not by time.
 * @param writeBehindBytes that are written to the disk at a time where nothing forces the journal;
 *     0: none.
 */
record ForceSettings(long records, long intervalNs, long writeBehindBytes) {
  private static final String ALWAYS_FORCED =
      "must be 0, as hotpair.durability = forced forces every record before its answer";

  static ForceSettings of(Settings settings, Durability durability) {
    ForceSettings forces =
        new ForceSettings(
            settings.getLong(Setting.FORCE_RECORDS, 0, Long.MAX_VALUE >> 1),
            TimeUnit.MICROSECONDS.toNanos(
                settings.getLong(Setting.FORCE_INTERVAL_US, 0, Integer.MAX_VALUE)),
            settings.getLong(Setting.WRITE_BEHIND_KIB, 0, 1 << 20) << 10);
    boolean isEach = durability == Durability.FORCED;
    if (isEach && forces.records > 0) {
      throw settings.refuse(Setting.FORCE_RECORDS, ALWAYS_FORCED);
    }
    if (isEach && forces.intervalNs > 0) {
      throw settings.refuse(Setting.FORCE_INTERVAL_US, ALWAYS_FORCED);
    }
    return forces;
  }

  /** Whether the journal is forced now and then. */
  boolean isPeriodic() {
    return records > 0 || intervalNs > 0;
  }
}
