package io.hotpair.engine.operator.shadow;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.CountersFile;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;

/**
 * Reads the commit position of the node that runs in a directory. Not thread-safe.
 *
 * <p>The position comes from one of the node's counters. Locating that counter takes milliseconds
 * of CPU time that the node may need. This class therefore locates the counter again only when its
 * value stops advancing, which may mean that the node has restarted.
 */
public final class CommittedPosition implements LongSupplier, AutoCloseable {
  private static final long STILL_NS = TimeUnit.SECONDS.toNanos(1);

  private final Path directory;
  private CountersFile counters;
  private LongSupplier counter = () -> -1;
  private long known = -1;
  private long nextSearchNs = System.nanoTime();

  /** Creates the reader. The node is located on the first call to {@link #getAsLong}. */
  public CommittedPosition(Path directory) {
    this.directory = directory;
  }

  @Override
  public long getAsLong() {
    long nowNs = System.nanoTime();
    if (counter.getAsLong() <= known && nowNs - nextSearchNs >= 0) {
      nextSearchNs = nowNs + STILL_NS;
      ProcessFile.of(directory).stream().filter(ProcessFile.Entry::isAlive).forEach(this::search);
    }
    long committed = counter.getAsLong();
    if (committed > known) {
      known = committed;
      nextSearchNs = nowNs + STILL_NS;
    }
    if (known < 0) {
      throw new CommandException(
          "no node is running with the directory "
              + directory
              + " (hotpair.dir). Give a running node's --config, or replay a journal with --from");
    }
    return known;
  }

  private void search(ProcessFile.Entry process) {
    if (process.name().equals("watchdog")) {
      return;
    }
    try {
      CountersFile found = CountersFile.open(process.counters());
      close();
      counters = found;
      counter =
          found.follow(
              process.group(),
              process.name().replace('-', ' ') + " " + CounterName.COMMITTED.label());
    } catch (IOException e) {
      // The process exited after its process file was read.
    }
  }

  @Override
  public void close() {
    counter = () -> -1;
    CloseHelper.close(counters);
    counters = null;
  }
}
