package io.hotpair.engine.watchdog;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** What a {@link Watchdog} is launched with. Filled by one thread. */
public final class WatchdogContext {
  private Settings settings = Settings.defaults();
  private EventLog eventLog;
  private NoticeListener noticeListener;
  private Consumer<Throwable> failureHandler = WatchdogContext::reportToStandardError;

  /**
   * Creates one with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a watchdog needs.
   */
  public WatchdogContext() {
    JvmOptions.requireBuffers();
  }

  private static void reportToStandardError(Throwable failure) {
    System.err.println("hotpair: the watchdog has stopped: " + failure.getMessage());
  }

  /**
   * Sets all settings.
   *
   * @param value for instance what {@link Settings#load} gave.
   * @return this.
   */
  public WatchdogContext settings(Settings value) {
    settings = value;
    return this;
  }

  /**
   * Sets the event log; by default {@code watchdog-events.jsonl} in {@code hotpair.dir}. Whoever
   * opened it closes it.
   *
   * @param value the log.
   * @return this.
   */
  public WatchdogContext eventLog(EventLog value) {
    eventLog = value;
    return this;
  }

  /**
   * Sets who hears of what is refused or degraded while the watchdog runs, such as a node that
   * waits for an operator's decision. By default that goes to the event log only.
   *
   * @param value called by the event log's thread. An exception from it raises a notice.
   * @return this.
   */
  public WatchdogContext noticeListener(NoticeListener value) {
    noticeListener = value;
    return this;
  }

  /**
   * Sets what is told when the watchdog can no longer go on, as when its register cannot be
   * written. It does nothing more by then and is to be closed.
   *
   * @param value called once, on a thread of its own. It may block, close the watchdog, or call
   *     {@code System.exit}. By default the message goes to standard error.
   * @return this.
   */
  public WatchdogContext failureHandler(Consumer<Throwable> value) {
    failureHandler = value;
    return this;
  }

  Settings settings() {
    return settings;
  }

  Consumer<Throwable> failureHandler() {
    return failureHandler;
  }

  boolean isOwnEventLog() {
    return eventLog == null;
  }

  /** The event log that was set, or one that the caller has to close. */
  EventLog openEventLog() {
    EventLog log = isOwnEventLog() ? newEventLog() : eventLog;
    if (noticeListener != null) {
      log.notices().listen(noticeListener);
    }
    return log;
  }

  private EventLog newEventLog() {
    Path file = Path.of(settings.get(Setting.DIR)).resolve("watchdog-events.jsonl");
    try {
      return EventLog.open(file, "watchdog");
    } catch (IOException e) {
      throw settings.refuse(Setting.DIR, e.getMessage());
    }
  }
}
