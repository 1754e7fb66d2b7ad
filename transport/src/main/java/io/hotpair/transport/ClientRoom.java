package io.hotpair.transport;

import com.sun.management.UnixOperatingSystemMXBean;
import io.aeron.Aeron;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.CountersReader;

/**
 * What a node has left for clients that come: counters of its media driver, open files, shared
 * memory. A node that runs out of one of them ends or is cut off, and with it all whom it serves;
 * so newcomers are refused while there is still enough for what is there, and to tell them.
 *
 * <p>One thread looks, now and then, as that takes up to a millisecond with thousands of clients;
 * any thread may ask.
 */
final class ClientRoom {
  /** What a client's two streams take. */
  static final int COUNTERS_OF_CLIENT = 12;

  /** What those two may take in the end; at first they are sparse. */
  private static final long BYTES_OF_CLIENT =
      3L * (DriverSettings.DATA_TERM_LENGTH + DriverSettings.ANSWER_TERM_LENGTH);

  /** As many as may come between two looks, or be told at a time that they are refused. */
  private static final int NEWCOMERS = 128;

  /** What the other nodes and the watchdog need when they come back; it is not for clients. */
  private static final int COUNTERS_OF_PEERS = 16;

  /** What is for clients that were heard before and come back, as after a pause; not for others. */
  private static final int COUNTERS_OF_KNOWN = 512;

  private static final int MOST_KNOWN = 1 << 14;

  /** Two a newcomer; and the node opens some itself: journal segments, snapshots. */
  private static final long FILES = 2 * NEWCOMERS + 64;

  static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Longer than the buffers of a node that was restarted are there twice. */
  private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(5);

  private final ErrorHandler told;
  private final EpochClock clock;
  private final int expectedTermLength;
  private CountersReader counters;
  private Path directory;
  private long nextLookNs = System.nanoTime();
  private long coveredNs = nextLookNs;
  private final IntHashSet known = new IntHashSet();
  private volatile int countersLeft = Integer.MAX_VALUE;
  private volatile long unmappedBytes = Long.MAX_VALUE;
  private volatile int clients;
  private volatile String lack;

  /**
   * Creates it; there is room until it has looked.
   *
   * @param clock of the driver.
   * @param expectedTermLength of a client that is configured like this process.
   * @param told when something is lacking, and when it no longer is.
   */
  ClientRoom(EpochClock clock, int expectedTermLength, ErrorHandler told) {
    this.expectedTermLength = expectedTermLength;
    this.clock = clock;
    this.told = told;
  }

  /** The driver runs. */
  void open(Aeron aeron) {
    counters = aeron.countersReader();
    directory = Path.of(aeron.context().aeronDirectoryName());
  }

  /** Looks, if it is time. The thread that drives Aeron's client. */
  void look() {
    long nowNs = System.nanoTime();
    if (nowNs - nextLookNs < 0) {
      return;
    }
    nextLookNs = nowNs + LOOK_INTERVAL_NS;
    countersLeft = freeCounters(counters, clock.time());
    clients = (counters.maxCounterId() - countersLeft) / COUNTERS_OF_CLIENT;
    unmappedBytes = directory.getParent().toFile().getTotalSpace() - mappedBytes();
    String now = lack(countersLeft, nowNs);
    if (!Objects.equals(now, lack)) {
      lack = now;
      told.onError(new ClientRoomEvent(now));
    }
  }

  /** About how many there are, followers included. */
  int clients() {
    return clients;
  }

  /**
   * Why no further client can be served.
   *
   * @return one sentence with the way out; null if one can.
   */
  String lack() {
    return lack;
  }

  /**
   * Whether shared memory has room for a stream's terms. A sender states their length, and a write
   * to a page without memory ends the process, so longer terms than expected must fit in full.
   * Receiver thread.
   */
  boolean takesTerms(int termLength) {
    if (termLength <= expectedTermLength) {
      return true;
    }
    long left = unmappedBytes - (long) LogBufferDescriptor.PARTITION_COUNT * termLength;
    if (left < 0) {
      return false;
    }
    unmappedBytes = left; // until the next look
    return true;
  }

  /**
   * Whether the driver may take up a stream of a client. Its receiving thread.
   *
   * @param id of the stream, which its sender chose.
   */
  boolean takesStream(int id) {
    int left = countersLeft;
    if (left < (known.contains(id) ? COUNTERS_OF_PEERS : COUNTERS_OF_KNOWN)) {
      return false;
    }
    countersLeft = left - COUNTERS_OF_CLIENT; // until the next look
    if (known.size() == MOST_KNOWN) {
      known.clear(); // most of them are long gone
    }
    known.add(id);
    return true;
  }

  private String lack(int free, long nowNs) {
    if (free < NEWCOMERS * COUNTERS_OF_CLIENT) {
      return "its media driver is nearly out of counters. Close unused clients, or provide 1 GiB of"
          + " shared memory, which allows more counters";
    }
    if (freeFiles() < FILES) {
      return "its process is nearly out of file descriptors. Raise the limit (LimitNOFILE of the"
          + " unit, ulimit -n)";
    }
    return isMemoryTaken(nowNs)
        ? "the shared memory in " + directory.getParent() + " is nearly full: " + BufferNeed.WAY_OUT
        : null;
  }

  /**
   * Whether the clients that there are could fill the memory: a process that writes to a page for
   * which there is none ends.
   */
  private boolean isMemoryTaken(long nowNs) {
    File memory = directory.getParent().toFile();
    if (mappedBytes() + BYTES_OF_CLIENT <= memory.getTotalSpace()) {
      coveredNs = nowNs;
    }
    return memory.getUsableSpace() < BYTES_OF_CLIENT || nowNs - coveredNs > RESTART_NS;
  }

  private long mappedBytes() {
    return counters.getCounterValue(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED.id());
  }

  static int freeCounters(CountersReader counters, long nowMs) {
    int most = counters.maxCounterId() + 1;
    int taken = 0;
    for (int id = 0; id < most; id++) {
      int state = counters.getCounterState(id);
      if (state == CountersReader.RECORD_UNUSED) {
        break; // nor was any behind it ever used
      }
      if (state == CountersReader.RECORD_ALLOCATED
          || counters.getFreeForReuseDeadline(id) > nowMs) {
        taken++;
      }
    }
    return most - taken;
  }

  private static long freeFiles() {
    if (!(ManagementFactory.getOperatingSystemMXBean()
        instanceof UnixOperatingSystemMXBean system)) {
      return Long.MAX_VALUE;
    }
    // Linux 6.2 and later give their number as this size; Java lists them, 10 ms for a crowd's.
    long open = new File("/proc/self/fd").length();
    return system.getMaxFileDescriptorCount()
        - (open > 0 ? open : system.getOpenFileDescriptorCount());
  }
}
