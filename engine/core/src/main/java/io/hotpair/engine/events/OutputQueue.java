package io.hotpair.engine.events;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Passes bytes to a thread that writes them, and drops lines while too many bytes wait. */
final class OutputQueue extends OutputStream {
  static final int CAPACITY = 4 << 20;
  private static final long END_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

  private final OutputStream target;
  private ByteArrayOutputStream waiting = new ByteArrayOutputStream();
  private long droppedLines;
  private long reportedLines;

  /** Lasts until the writer has made room and a line has ended, so that no line loses its start. */
  private boolean isDropping;

  /** Whether the last bytes that were queued, and those that were offered, ended a line. */
  private boolean isQueuedLineComplete = true;

  private boolean isOfferedLineComplete = true;
  private boolean isWriting;
  private boolean isClosed;

  /** Other shutdown hooks may still log, and nothing would wait for their lines. */
  private boolean isExiting;

  private long endDeadlineNs;

  private OutputQueue(OutputStream target) {
    this.target = target;
  }

  static OutputQueue start(OutputStream target) {
    OutputQueue queue = new OutputQueue(target);
    Thread writer = new Thread(queue::writeUntilClosed, "log-writer");
    writer.setDaemon(true);
    writer.start();
    return queue;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length == 0) {
      return;
    }
    isDropping &= waiting.size() > 0 || !isOfferedLineComplete;
    isDropping |= length > CAPACITY - waiting.size();
    isOfferedLineComplete = bytes[offset + length - 1] == '\n';
    if (isDropping) {
      for (int i = offset; i < offset + length; i++) {
        droppedLines += bytes[i] == '\n' ? 1 : 0;
      }
    } else {
      reportDroppedLines();
      waiting.write(bytes, offset, length);
      isQueuedLineComplete = isOfferedLineComplete;
    }
    notifyAll();
    if (isExiting) {
      awaitWritten();
    }
  }

  private void reportDroppedLines() {
    if (droppedLines > reportedLines) {
      String line =
          (isQueuedLineComplete ? "" : "\n")
              + "hotpair: "
              + (droppedLines - reportedLines)
              + " log lines were dropped, because the log's reader was too slow\n";
      waiting.writeBytes(line.getBytes(StandardCharsets.US_ASCII));
      reportedLines = droppedLines;
      isQueuedLineComplete = true;
    }
  }

  synchronized long droppedLines() {
    return droppedLines;
  }

  private void writeUntilClosed() {
    ByteArrayOutputStream taken = new ByteArrayOutputStream();
    while (true) {
      try {
        taken = exchange(taken);
        if (taken.size() == 0) {
          return;
        }
        taken.writeTo(target);
        target.flush();
      } catch (IOException | InterruptedException | OutOfMemoryError e) {
        // There is nowhere to report this, and the disk or the heap may recover.
      }
    }
  }

  /** Waits for bytes, and exchanges them for the written ones. Returns none after the close. */
  private synchronized ByteArrayOutputStream exchange(ByteArrayOutputStream written)
      throws InterruptedException {
    written.reset();
    isWriting = false;
    notifyAll();
    while (!hasWork() && !isClosed) {
      wait();
    }
    if (waiting.size() == 0) {
      reportDroppedLines();
    }
    ByteArrayOutputStream taken = waiting;
    waiting = written;
    isWriting = taken.size() > 0;
    return taken;
  }

  private boolean hasWork() {
    return waiting.size() > 0 || droppedLines > reportedLines;
  }

  synchronized void onExit() {
    isExiting = true;
    endDeadlineNs = System.nanoTime() + END_TIMEOUT_NS;
    awaitWritten();
  }

  /** Waits a bounded time for the reader. The target stays open. */
  @Override
  public synchronized void close() {
    isClosed = true;
    notifyAll();
    onExit();
  }

  private void awaitWritten() {
    try {
      while ((isWriting || hasWork()) && endDeadlineNs - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, endDeadlineNs - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
