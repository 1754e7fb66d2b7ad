package io.hotpair.engine.events;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.journal.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Appends events to a file as JSON lines:
 *
 * <pre>{@code
 * {"atNs":812,"time":"2026-01-01T00:00:00.000001Z","source":"watchdog","event":"suspected","node":0}
 * }</pre>
 *
 * <p>{@code atNs} is {@link System#nanoTime()}, which all processes of a Linux host share. Any
 * thread may write; none waits for the disk, because a daemon thread does that some 20 ms later. It
 * is not woken by an event: what has just happened may be a primary's death, and then others need
 * the core. If events come faster than they can be written, some are dropped and a line says how
 * many.
 *
 * <p>What an operator should know of is also a notice: {@link #notices()}.
 */
public final class EventLog implements AutoCloseable {
  private static final int CAPACITY = 8_192;
  private static final String NOTICE = "eventLog";
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Path file;
  private final String source;
  private final FileChannel channel;
  private final ManyToOneConcurrentArrayQueue<Event> queue =
      new ManyToOneConcurrentArrayQueue<>(CAPACITY);
  private final AtomicLong dropped = new AtomicLong();
  private final StringBuilder text = new StringBuilder();
  private final Notices notices = new Notices();
  private final Thread writer;
  private final Thread teller;
  private volatile boolean isClosing;

  /** Set after the last notice was published, because notices are events, too. */
  private volatile boolean isComplete;

  private volatile IOException failure;

  /** Whether the file may end with half a line, as a process was killed or the disk was full. */
  private boolean isTorn = true;

  private record Event(long atNs, Instant time, String name, Object[] keyValues) {}

  private EventLog(Path file, String source, FileChannel channel) {
    this.file = file;
    this.source = source;
    this.channel = channel;
    writer = new Thread(this::drainUntilClosed, "event-log-" + source);
    writer.setDaemon(true);
    // Not the one that writes: a notice may be about the very disk that it waits for.
    teller =
        new Thread(() -> CallbackThreads.runMarked(this::tellUntilClosed), "notices-" + source);
    teller.setDaemon(true);
    notices.listen(this::logNotice);
  }

  /**
   * Opens a log. What is in the file already stays; its directory is made if it is missing.
   *
   * @param file to append to.
   * @param source name of the process in every line, such as watchdog or node-0.
   * @return it, open.
   * @throws IOException that names the file.
   */
  public static EventLog open(Path file, String source) throws IOException {
    Path absolute = file.toAbsolutePath();
    try {
      DurableFiles.createDirectories(absolute.getParent());
      FileChannel channel =
          FileChannel.open(
              absolute,
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE);
      EventLog log = new EventLog(absolute, source, channel);
      log.teller.start();
      log.writer.start();
      return log;
    } catch (IOException e) {
      throw new IOException("cannot open the event log " + absolute + ": " + e, e);
    }
  }

  /** The next line must not join half a one. */
  private void endTornLine(long size) throws IOException {
    ByteBuffer last = ByteBuffer.allocate(1);
    if (size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n') {
      channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
    }
    isTorn = false;
  }

  /**
   * Writes an event. Never waits.
   *
   * @param name of the event.
   * @param keyValues names and values in turn; values are numbers, booleans, null, {@link Iterable}
   *     or {@link java.util.Map} of such, or anything else as its text. They must not change later.
   * @throws IllegalArgumentException if a value is missing.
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

  /**
   * What is refused or degraded right now, for operators.
   *
   * @return where to say so.
   */
  public Notices notices() {
    return notices;
  }

  private void logNotice(Notice notice, boolean isOver) {
    Object[] keyValues = {"key", notice.key(), "text", notice.text(), "code", notice.code().name()};
    // Not through event(), which takes nothing more once the log is being closed.
    queue.offer(
        new Event(System.nanoTime(), Instant.now(), isOver ? "noticeOver" : "notice", keyValues));
  }

  private void tellUntilClosed() {
    boolean isLast;
    do {
      isLast = isClosing;
      notices.tell(System.nanoTime());
      Thread.interrupted(); // a flag that a listener left set would make this loop spin
      if (!isLast) {
        LockSupport.parkNanos(this, LOOK_NS);
      }
    } while (!isLast);
  }

  private void drainUntilClosed() {
    boolean isLast;
    do {
      isLast = isComplete;
      if (drain() == 0 && !isLast) {
        LockSupport.parkNanos(this, LOOK_NS);
      }
    } while (!isLast);
  }

  private int drain() {
    text.setLength(0);
    int count = 0;
    for (Event event; count < CAPACITY && (event = queue.poll()) != null; count++) {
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
    return count;
  }

  private void append(Event event) {
    text.append("{\"atNs\":").append(event.atNs()).append(",\"time\":\"").append(event.time());
    text.append("\",\"source\":");
    JsonText.appendString(text, source);
    text.append(",\"event\":");
    JsonText.appendString(text, event.name());
    for (int i = 0; i < event.keyValues().length; i += 2) {
      text.append(',');
      JsonText.appendString(text, String.valueOf(event.keyValues()[i]));
      text.append(':');
      appendValue(event.keyValues()[i + 1]);
    }
    text.append("}\n");
  }

  /** A value may be the application's object, and its {@code toString} must not end the log. */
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
      // A second process that is started by mistake with the same directory writes to it too.
      long size = channel.size();
      channel.position(size);
      if (isTorn) {
        endTornLine(size);
      }
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      notices.clear(NOTICE);
    } catch (IOException e) {
      // A full disk must not stop the process whose events these are.
      failure = e;
      isTorn = true;
      notices.raise(
          NoticeCode.EVENT_LOG_FAILED,
          NOTICE,
          "The event log "
              + file
              + " cannot be written ("
              + e.getMessage()
              + "). Events are lost, but the process keeps serving. Free space on that disk.");
    }
  }

  /**
   * The last failure to write.
   *
   * @return it, null if there was none.
   */
  public IOException failure() {
    return failure;
  }

  /**
   * Where the events go.
   *
   * @return the file's absolute path.
   */
  public Path file() {
    return file;
  }

  /** Writes what is left and closes the file; later events are dropped. */
  @Override
  public void close() {
    isClosing = true;
    awaitEnd(teller);
    isComplete = true;
    awaitEnd(writer);
    try {
      channel.close();
    } catch (IOException e) {
      failure = e;
    }
  }

  private static void awaitEnd(Thread thread) {
    LockSupport.unpark(thread);
    CallbackThreads.awaitEnd(thread);
  }
}
