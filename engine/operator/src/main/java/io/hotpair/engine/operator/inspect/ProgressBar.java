package io.hotpair.engine.operator.inspect;

import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Shows a progress bar on standard error for tasks that take more than a second. The bar appears
 * only on a terminal. Not thread-safe.
 */
final class ProgressBar implements AutoCloseable {
  private static final Path ERROR_OUTPUT = Path.of("/proc/self/fd/2");
  private static final long QUIET_NS = 1_000_000_000L;
  private static final long INTERVAL_NS = 100_000_000L;
  private static final int CALLS_PER_LOOK = 256;
  private static final int WIDTH = 30;

  private final PrintWriter err;
  private final NanoClock clock;
  private final boolean isShown;
  private final long startNs;
  private final LongSupplier total;
  private long nextNs;
  private long totalBytes = DiskUsage.UNKNOWN;
  private boolean isDrawn;
  private int calls;

  ProgressBar(PrintWriter err, boolean isShown, NanoClock clock, LongSupplier totalBytes) {
    this.err = err;
    this.isShown = isShown;
    this.clock = clock;
    total = totalBytes;
    startNs = clock.nanoTime();
    nextNs = startNs + QUIET_NS;
  }

  /** Creates a bar for reading the journal in the given directory. */
  static ProgressBar of(PrintWriter err, Path directory) {
    return new ProgressBar(
        err, hasTerminal(), SystemNanoClock.INSTANCE, () -> DiskUsage.realBytes(directory));
  }

  private static boolean hasTerminal() {
    try {
      String target = Files.readSymbolicLink(ERROR_OUTPUT).toString();
      return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException e) {
      return System.console() != null;
    }
  }

  /** Returns whether it is time to call {@link #show}. Call this for each record. */
  boolean isDue() {
    return isShown && ++calls % CALLS_PER_LOOK == 0 && clock.nanoTime() - nextNs >= 0;
  }

  /** Shows a scan's progress if an update is due. Call this for each record. */
  void onRecord(JournalScan scan) {
    onRead(scan.bytesRead(), scan.sequence());
  }

  /** Like {@link #onRecord}, for readers that do not use a {@link JournalScan}. */
  void onRead(long doneBytes, long sequence) {
    if (isDue()) {
      show(doneBytes, sequence);
    }
  }

  /** Draws the bar. */
  void show(long doneBytes, long sequence) {
    long nowNs = clock.nanoTime();
    if (!isDrawn) {
      totalBytes = total.getAsLong();
      isDrawn = true;
    }
    nextNs = nowNs + INTERVAL_NS;
    double seconds = (nowNs - startNs) / 1e9;
    String text =
        String.format(
            Locale.ROOT, "record %,d, %s/s", sequence, Sizes.text((long) (doneBytes / seconds)));
    if (totalBytes > 0) {
      double fraction = Math.min(1, (double) doneBytes / totalBytes);
      int filled = (int) (fraction * WIDTH);
      String bar = "#".repeat(filled) + ".".repeat(WIDTH - filled);
      text = String.format(Locale.ROOT, "[%s] %3.0f%% %s", bar, fraction * 100, text);
    }
    err.print("\r\u001b[K" + text);
    err.flush();
  }

  /** Erases the bar. */
  @Override
  public void close() {
    if (isDrawn) {
      err.print("\r\u001b[K");
      err.flush();
      isDrawn = false;
    }
  }
}
