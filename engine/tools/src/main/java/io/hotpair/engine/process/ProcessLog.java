package io.hotpair.engine.process;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The event log of a serving process, from its first line to its last. What an operator should know
 * of also goes to standard error, which service managers keep.
 */
public final class ProcessLog implements AutoCloseable {
  private static final String SUFFIX = "-events.jsonl";

  private final EventLog log;

  private ProcessLog(EventLog log) {
    this.log = log;
  }

  /** Opens the log in the process's directory, and writes its first line. */
  public static ProcessLog open(Settings settings, String name) {
    try {
      EventLog log = EventLog.open(file(Path.of(settings.get(Setting.DIR)), name), name);
      log.notices().listen((notice, isOver) -> System.err.println(line(name, notice, isOver)));
      log.event("processStarted", "pid", ProcessHandle.current().pid());
      return new ProcessLog(log);
    } catch (IOException e) {
      throw settings.refuse(
          Setting.DIR, e.getMessage() + "; name a directory that this user can write");
    }
  }

  private static String line(String name, Notice notice, boolean isOver) {
    return "hotpair " + name + ": " + (isOver ? "resolved: " : "") + notice.text();
  }

  /**
   * Where the log of a process is, by its {@code hotpair.dir} and its name, such as node-0 or
   * watchdog.
   */
  public static Path file(Path directory, String name) {
    return directory.resolve(name + SUFFIX);
  }

  /** The log, open until this is closed. */
  public EventLog events() {
    return log;
  }

  /** Writes why the process ends: null if it was asked to. */
  public void end(String failure) {
    log.event("processEnded", "failure", failure);
  }

  @Override
  public void close() {
    log.close();
  }
}
