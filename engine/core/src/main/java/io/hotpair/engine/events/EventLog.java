package io.hotpair.engine.events;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.threads.Activity;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.transport.task.BackgroundTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Appends events to a file as JSON lines:
 *
 * <pre>{@code
 * {"atNs":812,"time":"2026-01-01T00:00:00.000001Z","source":"watchdog","event":"suspected","node":0}
 * }</pre>
 *
 * <p>{@code atNs} is the value of {@link System#nanoTime()}, which all processes on a Linux host
 * share.
 *
 * <p>Any thread may log an event, and logging never waits for the disk. A daemon thread writes the
 * event about 20 ms later. Logging does not wake that thread, because the event may be a primary's
 * failure, and the failover then needs the CPU. If events arrive faster than they can be written,
 * the log drops some and records how many it dropped.
 *
 * <p>When the file reaches 16 MiB, it replaces the {@link #rotatedFile}, and a new file begins.
 *
 * <p>Conditions that need an operator's attention are also available through {@link #notices()}.
 */
public final class EventLog implements AutoCloseable {
  private static final int CAPACITY = 8_192;
  private static final String NOTICE = "eventLog";
  private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Path file;
  private final String source;
  private final EventFile output;
  private final ManyToOneConcurrentArrayQueue<Event> queue =
      new ManyToOneConcurrentArrayQueue<>(CAPACITY);
  private final AtomicLong dropped = new AtomicLong();
  private final StringBuilder text = new StringBuilder();
  private final Activity noticeActivity = new Activity();

  /** The writer wakes the notices' thread, because whoever raises a notice may be in a failover. */
  private final AtomicBoolean haveNoticesChanged = new AtomicBoolean();

  private final Notices notices = new Notices(() -> haveNoticesChanged.set(true));

  // A failed cycle has lost at least one event, and the log's next line says so.
  private final ErrorHandler onFailedCycle = _ -> dropped.incrementAndGet();
  private final Runnable draining = BackgroundTask.retried(this::drain, onFailedCycle);
  private final Runnable publishing =
      BackgroundTask.retried(() -> notices.tell(System.nanoTime()), onFailedCycle);

  private final Thread writer;
  private final Thread noticeThread;

  /** The events of the writer's current cycle. */
  private int drainedEvents;

  private volatile boolean isClosing;

  /** Set after the last notice was published, because notices are events, too. */
  private volatile boolean isComplete;

  private volatile IOException failure;

  private record Event(long atNs, Instant time, String name, Object[] keyValues) {}

  private EventLog(Path file, String source, EventFile output) {
    this.file = file;
    this.source = source;
    this.output = output;
    writer = new Thread(this::drainUntilClosed, "event-log-" + source);
    writer.setDaemon(true);
    // Notices have their own thread, because a notice may be about the disk on which the writer is
    // blocked.
    noticeThread =
        new Thread(() -> CallbackThreads.runMarked(this::publishUntilClosed), "notices-" + source);
    noticeThread.setDaemon(true);
    notices.listen(this::logNotice);
  }

  /**
   * Opens a log for appending. Creates the file and its directory if they are missing.
   *
   * @param source the process name to write in every line, such as {@code watchdog} or {@code
   *     node-0}.
   * @throws IOException if the file cannot be opened. The message names the file.
   */
  public static EventLog open(Path file, String source) throws IOException {
    Path absolute = file.toAbsolutePath();
    try {
      DurableFiles.createDirectories(absolute.getParent());
      EventLog log = new EventLog(absolute, source, new EventFile(absolute, rotatedFile(absolute)));
      log.noticeThread.start();
      log.writer.start();
      return log;
    } catch (IOException e) {
      throw new IOException("cannot open the event log " + absolute + ": " + e, e);
    }
  }

  /** Returns the file that has the events from before the last rotation of the given log. */
  public static Path rotatedFile(Path file) {
    return file.resolveSibling(file.getFileName() + ".1");
  }

  /**
   * Logs an event, without blocking.
   *
   * @param name the name of the event.
   * @param keyValues alternating keys and values. Numbers, booleans, null, {@link Iterable}s and
   *     {@link java.util.Map}s become the matching JSON types. Any other object is written as a
   *     string. The values are formatted later, so do not modify them after this call. If a key is
   *     repeated, or is one that every event has, the line has only its last value.
   * @throws IllegalArgumentException if the last key has no value.
   */
  public void event(String name, Object... keyValues) {
    if (keyValues.length % 2 != 0) {
      throw new IllegalArgumentException("event " + name + ": the last key has no value");
    }
    Event event = new Event(System.nanoTime(), Instant.now(), name, keyValues);
    if (isClosing || !queue.offer(event)) {
      dropped.incrementAndGet();
    }
  }

  /** Returns this process's notices, which report current problems to operators. */
  public Notices notices() {
    return notices;
  }

  private void logNotice(Notice notice, boolean isOver) {
    Object[] keyValues = {"key", notice.key(), "text", notice.text(), "code", notice.code().name()};
    // Bypasses event(), which drops events once the log is closing.
    queue.offer(
        new Event(System.nanoTime(), Instant.now(), isOver ? "noticeOver" : "notice", keyValues));
  }

  private void publishUntilClosed() {
    boolean isLast;
    do {
      isLast = isClosing;
      publishing.run();
      Thread.interrupted(); // a flag that a listener left set would make this loop spin
      if (!isLast) {
        noticeActivity.sleep(POLL_INTERVAL_NS);
      }
    } while (!isLast);
  }

  private void drainUntilClosed() {
    boolean isLast;
    do {
      isLast = isComplete;
      drainedEvents = 0;
      draining.run();
      isLast &= queue.isEmpty();
      if (haveNoticesChanged.getAndSet(false)) {
        noticeActivity.onWork();
      }
      if (drainedEvents == 0 && !isLast) {
        LockSupport.parkNanos(this, POLL_INTERVAL_NS);
      }
    } while (!isLast);
  }

  private void drain() {
    text.setLength(0);
    for (Event event; drainedEvents < CAPACITY && (event = queue.poll()) != null; drainedEvents++) {
      append(event);
    }
    long lost = dropped.getAndSet(0);
    if (lost > 0) {
      append(
          new Event(
              System.nanoTime(), Instant.now(), "eventsDropped", new Object[] {"count", lost}));
    }
    if (text.length() > 0) {
      write();
    }
  }

  private void append(Event event) {
    // A map writes each key once. An event's own value replaces that of a common key.
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("atNs", event.atNs());
    fields.put("time", event.time());
    fields.put("source", source);
    fields.put("event", event.name());
    for (int i = 0; i < event.keyValues().length; i += 2) {
      fields.put(String.valueOf(event.keyValues()[i]), event.keyValues()[i + 1]);
    }
    char separator = '{';
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      text.append(separator);
      JsonText.appendString(text, field.getKey());
      text.append(':');
      appendValue(field.getValue());
      separator = ',';
    }
    text.append("}\n");
  }

  /**
   * Appends a value. The value may be an application's object, so a failure in its {@code toString}
   * must not stop the log.
   */
  private void appendValue(Object value) {
    int start = text.length();
    try {
      JsonText.append(text, value);
    } catch (RuntimeException | StackOverflowError e) {
      text.setLength(start);
      JsonText.appendString(text, "not printable: " + e);
    }
  }

  private void write() {
    ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8));
    try {
      output.append(bytes);
      notices.clear(NOTICE);
    } catch (IOException e) {
      // A full disk must not stop the process that logs the events.
      failure = e;
      notices.raise(
          NoticeCode.EVENT_LOG_FAILED,
          NOTICE,
          "The event log "
              + file
              + " cannot be written ("
              + e.getMessage()
              + ")"
              + Shortage.explain(file, e)
              + ". Events are lost until that is fixed, but the process keeps serving.");
    }
  }

  /** Returns the most recent write error, or null if there was none. */
  public IOException failure() {
    return failure;
  }

  /** Returns the absolute path of the log file. */
  public Path file() {
    return file;
  }

  /** Writes the remaining events and closes the file. Later events are dropped. */
  @Override
  public void close() {
    isClosing = true;
    noticeActivity.end();
    CallbackThreads.awaitEnd(noticeThread);
    isComplete = true;
    LockSupport.unpark(writer);
    CallbackThreads.awaitEnd(writer);
    try {
      output.close();
    } catch (IOException e) {
      failure = e;
    }
  }
}
