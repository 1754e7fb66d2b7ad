package io.hotpair.engine.events;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A print stream that never waits for its reader. A container runtime or journald can stop reading
 * standard error, and a thread that logs there would then stop serving:
 *
 * <pre>{@code
 * QueuedOutput.replaceStandardStreams();
 * }</pre>
 *
 * <p>A daemon thread writes the text as UTF-8. While 4 MiB are waiting, further lines are dropped.
 * A line then states their number, once the reader has resumed. Thread-safe.
 */
public final class QueuedOutput extends PrintStream {
  private final OutputQueue queue;

  /** Starts the thread that writes to the target. {@link #close} ends it. */
  public QueuedOutput(OutputStream target) {
    this(OutputQueue.start(target));
  }

  private QueuedOutput(OutputQueue queue) {
    super(queue, false, StandardCharsets.UTF_8);
    this.queue = queue;
  }

  /**
   * Queues all that this process writes to {@link System#out} and {@link System#err}. At its exit,
   * the process waits up to two seconds for the readers. Call this first in a main method.
   */
  public static void replaceStandardStreams() {
    QueuedOutput out = new QueuedOutput(new FileOutputStream(FileDescriptor.out));
    QueuedOutput err = new QueuedOutput(new FileOutputStream(FileDescriptor.err));
    System.setOut(out);
    System.setErr(err);
    for (QueuedOutput each : List.of(out, err)) {
      Runtime.getRuntime().addShutdownHook(new Thread(each.queue::onExit, "log-exit"));
    }
  }

  /** Returns how many lines the standard streams have dropped, or 0 if they are not queued. */
  public static long droppedStandardLines() {
    return Stream.of(System.out, System.err)
        .distinct()
        .mapToLong(each -> each instanceof QueuedOutput queued ? queued.droppedLines() : 0)
        .sum();
  }

  /** Returns how many lines have been dropped. */
  public long droppedLines() {
    return queue.droppedLines();
  }
}
