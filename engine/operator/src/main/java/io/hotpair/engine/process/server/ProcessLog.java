package io.hotpair.engine.process.server;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Opens and closes the event log of a server process, and logs the process's start and end. Notices
 * are also printed to standard error, which service managers capture.
 */
public final class ProcessLog implements AutoCloseable {
  private static final String SUFFIX = "-events.jsonl";

  private final EventLog log;

  private ProcessLog(EventLog log) {
    this.log = log;
  }

  /** Opens the log in the process's directory, and logs the start of the process. */
  public static ProcessLog open(Settings settings, String name) {
    try {
      EventLog log = EventLog.open(file(Path.of(settings.get(Setting.DIR)), name), name);
      log.notices().listen((notice, isOver) -> System.err.println(line(name, notice, isOver)));
      log.event("processStarted", "pid", ProcessHandle.current().pid());
      return new ProcessLog(log);
    } catch (IOException e) {
      throw settings
          .refuse(Setting.DIR, e.getMessage() + "; name a directory that this user can write")
          .retryable();
    }
  }

  private static String line(String name, Notice notice, boolean isOver) {
    return "hotpair " + name + ": " + (isOver ? "resolved: " : "") + notice.text();
  }

  /**
   * Returns the path of a process's event log, given its {@code hotpair.dir} and its name, such as
   * node-0 or watchdog.
   */
  public static Path file(Path directory, String name) {
    return directory.resolve(name + SUFFIX);
  }

  /** Returns the event log, which stays open until this object is closed. */
  public EventLog events() {
    return log;
  }

  /** Logs the end of the process. {@code failure} is null after a requested shutdown. */
  public void end(String failure) {
    log.event("processEnded", "failure", failure);
  }

  @Override
  public void close() {
    log.close();
  }
}
