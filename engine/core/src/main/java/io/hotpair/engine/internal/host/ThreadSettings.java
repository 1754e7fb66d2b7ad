package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;

/**
 * The threading settings.
 *
 * @param mode how work is distributed over threads
 * @param idle how threads idle when they have no work
 */
public record ThreadSettings(ThreadingMode mode, IdleMode idle) {
  static ThreadSettings of(Settings settings, IdleMode idle) {
    return new ThreadSettings(settings.getEnum(Setting.THREADS, ThreadingMode.class), idle);
  }

  /** Returns whether a single thread does all the work. */
  public boolean isShared() {
    return mode == ThreadingMode.SHARED;
  }

  /**
   * Returns the effective heartbeat interval of a healthy node, in nanoseconds. In {@link
   * IdleMode#WAIT} mode the interval is at least one millisecond, because a blocked thread cannot
   * time out sooner. More frequent heartbeats would also gain nothing there, since each heartbeat
   * wakes three processes.
   */
  public long heartbeatNs(long askedNs) {
    return idle == IdleMode.WAIT ? Math.max(askedNs, IdleMode.LONGEST_WAIT_NS) : askedNs;
  }
}
