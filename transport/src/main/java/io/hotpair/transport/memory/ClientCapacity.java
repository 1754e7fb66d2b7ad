package io.hotpair.transport.memory;

import com.sun.management.UnixOperatingSystemMXBean;
import io.aeron.Aeron;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.hotpair.transport.channel.DriverSettings;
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
 * Tracks the resources that a node has left for new clients: driver counters, file descriptors and
 * shared memory. A node that exhausts any of them crashes or loses its connections, which affects
 * all of its clients. New clients are therefore refused early, while the node can still serve
 * existing clients and send the refusals.
 *
 * <p>One thread samples the resources periodically, because sampling takes up to a millisecond with
 * thousands of clients. Any thread may read the result.
 */
public final class ClientCapacity {

  /**
   * The number of new clients that may arrive between two samples, or be awaiting a refusal at the
   * same time.
   */
  private static final int MAX_NEW_CLIENTS = 128;

  /** Counters that are reserved for other nodes and watchdogs that reconnect. */
  private static final int COUNTERS_OF_PEERS = 16;

  /** Counters that are reserved for known clients that reconnect, for example after a pause. */
  private static final int COUNTERS_OF_KNOWN = 512;

  private static final int MAX_KNOWN = 1 << 14;

  /**
   * The reserve of file descriptors: two for each new client, plus some for the node's journal
   * segments and snapshots.
   */
  private static final long FILES = 2 * MAX_NEW_CLIENTS + 64;

  static final long SAMPLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * A memory shortage is tolerated for this long, because the buffers of a restarted node briefly
   * exist twice.
   */
  private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(5);

  private static final String LIMIT_LACK =
      "its memory limit is nearly reached, because the clients' shared memory counts towards it."
          + " Raise the limit of its container or unit, or close unused clients";

  private final ErrorHandler events;
  private final EpochClock clock;

  /** Null for an external driver. */
  private final SharedMemory memory;

  /** Null unless this is a node's embedded driver. */
  private final StreamBudget budget;

  private CountersReader counters;
  private Path directory;
  private String memoryLack;
  private String reportedLack;
  private long nextSampleNs = System.nanoTime();
  private long coveredNs = nextSampleNs;
  private final IntHashSet known = new IntHashSet();
  private volatile int countersLeft = Integer.MAX_VALUE;
  private volatile int clients;
  private volatile String lack;

  /**
   * Creates a tracker, which reports free capacity until its first sample.
   *
   * @param clock the driver's clock.
   * @param events receives an event when a shortage begins or ends.
   */
  public ClientCapacity(
      EpochClock clock, SharedMemory memory, StreamBudget budget, ErrorHandler events) {
    this.memory = memory;
    this.budget = budget;
    this.clock = clock;
    this.events = events;
  }

  /** Starts tracking. Call this once the driver is running. */
  public void open(Aeron aeron) {
    counters = aeron.countersReader();
    directory = Path.of(aeron.context().aeronDirectoryName());
    memoryLack =
        "the shared memory in " + directory.getParent() + " is nearly full: " + BufferNeed.WAY_OUT;
  }

  /**
   * Samples the resources if the interval has elapsed. Call this on the thread that runs the Aeron
   * client.
   */
  public void sample() {
    long nowNs = System.nanoTime();
    if (nowNs - nextSampleNs < 0) {
      return;
    }
    nextSampleNs = nowNs + SAMPLE_INTERVAL_NS;
    countersLeft = freeCounters(counters, clock.time());
    clients = (counters.maxCounterId() - countersLeft) / DriverSettings.COUNTERS_OF_CLIENT;
    if (budget != null) {
      budget.sample();
    } else if (memory != null) {
      memory.claim(mappedBytes());
    }
    lack = lack(countersLeft, nowNs);
    String now = lack();
    if (!Objects.equals(now, reportedLack)) {
      reportedLack = now;
      events.onError(new ClientRoomEvent(now));
    }
  }

  /** Returns the approximate number of clients, including subscribers. */
  public int clients() {
    return clients;
  }

  /**
   * Returns why no further client can be served and how to fix that, or null if there is capacity.
   */
  public String lack() {
    if (budget != null && budget.isFull()) {
      return memoryLack;
    }
    return budget != null && budget.isAtLimit() ? LIMIT_LACK : lack;
  }

  /**
   * Returns whether the driver may accept a client's stream. Call this on the receiver thread.
   *
   * @param id the stream's Aeron session id, which the sender chose.
   */
  public boolean acceptsStream(int id) {
    int left = countersLeft;
    if (left < (known.contains(id) ? COUNTERS_OF_PEERS : COUNTERS_OF_KNOWN)) {
      return false;
    }
    countersLeft = left - DriverSettings.COUNTERS_OF_CLIENT; // an estimate until the next sample
    if (known.size() == MAX_KNOWN) {
      known.clear(); // most of these clients left long ago
    }
    known.add(id);
    return true;
  }

  private String lack(int free, long nowNs) {
    if (free < MAX_NEW_CLIENTS * DriverSettings.COUNTERS_OF_CLIENT) {
      return "its media driver is nearly out of counters. Close unused clients, or provide 1 GiB of"
          + " shared memory, which allows more counters";
    }
    if (freeFiles() < FILES) {
      return "its process is nearly out of file descriptors. Raise the limit (LimitNOFILE of the"
          + " unit, ulimit -n)";
    }
    return isMemoryTaken(nowNs) ? memoryLack : null;
  }

  /**
   * Returns whether the existing clients could exhaust shared memory. This estimate covers drivers
   * without a budget, and memory that other programs have taken.
   */
  private boolean isMemoryTaken(long nowNs) {
    File base = directory.getParent().toFile();
    if (mappedBytes() + BufferNeed.CLIENT <= base.getTotalSpace()) {
      coveredNs = nowNs;
    }
    return base.getUsableSpace() < BufferNeed.CLIENT || nowNs - coveredNs > RESTART_NS;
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
        break; // no later counter has ever been used either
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
    // Since Linux 6.2, the size of this directory is the number of open descriptors. Java lists the
    // directory instead, which takes 10 ms with very many clients.
    long open = new File("/proc/self/fd").length();
    return system.getMaxFileDescriptorCount()
        - (open > 0 ? open : system.getOpenFileDescriptorCount());
  }
}
