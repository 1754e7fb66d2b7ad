package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;

/**
 * What the settings say about threads.
 *
 * @param mode how work is spread over them.
 * @param idle what they do while there is nothing to do.
 */
public record ThreadSettings(ThreadingMode mode, IdleMode idle) {
  static ThreadSettings of(Settings settings) {
    return new ThreadSettings(
        settings.getEnum(Setting.THREADS, ThreadingMode.class),
        IdleMode.of(settings, Setting.IDLE));
  }

  /** Whether one thread does everything. */
  public boolean isShared() {
    return mode == ThreadingMode.SHARED;
  }

  /**
   * How often a node's duty thread speaks while all is well.
   *
   * @return ns; a thread that waits in the kernel is woken no sooner by itself, and a heartbeat
   *     that wakes three processes each time is no better for being sooner.
   */
  public long heartbeatNs(long askedNs) {
    return idle == IdleMode.WAIT ? Math.max(askedNs, IdleMode.LONGEST_WAIT_NS) : askedNs;
  }
}
