package io.hotpair.transport.memory;

import io.aeron.exceptions.StorageSpaceException;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.ErrorHandler;

/**
 * Calculates the shared memory that a process's media driver needs once all of its term buffers
 * have been written.
 *
 * <p>The buffers are sparse files, so a process can start with much less memory. It would then
 * crash later, on a write to a page that cannot be allocated, or be unable to accept clients.
 */
public final class BufferNeed {
  /** The remedy for a lack of shared memory, for use in messages. */
  public static final String WAY_OUT =
      "enlarge /dev/shm (docker run --shm-size=512m; Kubernetes: an emptyDir of medium Memory at"
          + " /dev/shm), or set hotpair.aeron.dir to a directory with more room";

  private static final long TERMS = 3;

  /**
   * The driver's own buffers: counters and their labels, commands, errors and loss reports. The
   * driver touches most of this memory at startup.
   */
  private static final long DRIVER = 13L << 20;

  /** The two streams of a client with the default settings. */
  static final long CLIENT =
      logLength(DriverSettings.DATA_TERM_LENGTH) + logLength(DriverSettings.ANSWER_TERM_LENGTH);

  /** As many clients as fit into a container's default of 64 MiB. */
  private static final int RESERVED_CLIENTS = 4;

  /**
   * The memory in bytes that a {@link StreamBudget} sets aside. A peer that reconnects needs new
   * buffers while its old ones linger, so the peers' reserves hold their streams more than once.
   *
   * @param own the driver's files and the streams that this process sends to its peers.
   * @param firstClient the memory for one client, or 0 for a watchdog.
   * @param steady the memory that the process needs with one client, while no peer reconnects.
   */
  public record Reserves(long own, long control, long replication, long firstClient, long steady) {
    /** Returns the clients' reserve on a file system with the given capacity. */
    long clients(long capacity) {
      long wanted = RESERVED_CLIENTS * Math.min(CLIENT, firstClient);
      return Math.max(firstClient, Math.min(wanted, capacity - steady + firstClient));
    }
  }

  private enum Kind {
    NODE,
    WATCHDOG,
    CLIENT
  }

  private final Kind kind;
  private final int groups;
  private final String process;
  private final long minBytes;
  private final long bytes;
  private final Topology topology;

  private BufferNeed(
      Kind kind, int groups, String process, Topology topology, long minBytes, long bytes) {
    this.kind = kind;
    this.groups = groups;
    this.process = process;
    this.topology = topology;
    this.minBytes = minBytes;
    this.bytes = bytes;
  }

  /**
   * Returns the memory that a node with one client needs. Each further client adds two streams. The
   * node can start without the memory for its catch-up streams, but needs the rest.
   */
  public static BufferNeed ofNode(Topology topology) {
    int nodes = topology.nodeIds().size();
    // A node sends two control streams. It receives two from each other node, and the
    // watchdog's.
    long always =
        DRIVER
            + (2L * topology.followerIds().size() + watchdogStreams(topology))
                * of(StreamKind.CONTROL, topology)
            + nodes * of(StreamKind.RECORDS, topology)
            + of(StreamKind.INGRESS, topology)
            + of(StreamKind.ANSWERS, topology);
    long bytes = always + (nodes - 1L + sentCatchUps(topology)) * of(StreamKind.CATCH_UP, topology);
    return new BufferNeed(Kind.NODE, 1, "a node with one client", topology, always, bytes);
  }

  /** With sites, a watchdog has a second control stream, which the inactive site declines. */
  private static int watchdogStreams(Topology topology) {
    return topology.hasSites() ? 2 : 1;
  }

  /** With unicast, a node has a catch-up stream for each other node and each observer. */
  private static int sentCatchUps(Topology topology) {
    return topology.mode() == Topology.Mode.UNICAST
        ? Math.max(1, topology.followerIds().size() - 1)
        : 1;
  }

  /** Returns the memory that a watchdog needs. */
  public static BufferNeed ofWatchdog(Topology topology) {
    long streams = 2L * topology.followerIds().size() + watchdogStreams(topology);
    long always = DRIVER + streams * of(StreamKind.CONTROL, topology);
    return new BufferNeed(Kind.WATCHDOG, 1, "the watchdog", topology, always, always);
  }

  /**
   * Returns the memory that a client needs, including an answer stream from each node. The client
   * can start with the memory for one stream, which is enough if it sends few operations.
   */
  public static BufferNeed ofClient(Topology topology) {
    long least = DRIVER + of(StreamKind.INGRESS, topology);
    long answers = topology.nodeIds().size() * of(StreamKind.ANSWERS, topology);
    return new BufferNeed(Kind.CLIENT, 1, "a client", topology, least, least + answers);
  }

  /**
   * Returns the total memory that a process needs to serve several clusters through one media
   * driver.
   *
   * @param groups the number of clusters.
   */
  public BufferNeed forGroups(int groups) {
    return new BufferNeed(
        kind,
        groups,
        process + " (for " + groups + " components)",
        topology,
        DRIVER + groups * (minBytes - DRIVER),
        DRIVER + groups * (bytes - DRIVER));
  }

  private static long of(StreamKind kind, Topology topology) {
    return TERMS * DriverSettings.termLength(kind, topology);
  }

  /** Returns the length of a stream's file. */
  static long logLength(int termLength) {
    return TERMS * termLength + LogBufferDescriptor.LOG_META_DATA_LENGTH;
  }

  /**
   * Returns the reserves of a node or watchdog, or null for a client.
   *
   * @param countersLength the length of the driver's counter values buffer.
   */
  public Reserves reserves(int countersLength) {
    // The counters' labels take four times the length of their values.
    long driver = DRIVER + 5L * (countersLength - DriverSettings.COUNTERS_LENGTH);
    long control = inAllGroups(StreamKind.CONTROL);
    long replication = inAllGroups(StreamKind.RECORDS) + inAllGroups(StreamKind.CATCH_UP);
    int controlStreams = 2 * topology.followerIds().size();
    return switch (kind) {
      case NODE ->
          new Reserves(
              driver
                  + 2 * control
                  + inAllGroups(StreamKind.RECORDS)
                  + sentCatchUps(topology) * inAllGroups(StreamKind.CATCH_UP),
              3 * control * (controlStreams - 1),
              2 * replication * Math.max(1, topology.nodeIds().size() - 1),
              inAllGroups(StreamKind.INGRESS) + inAllGroups(StreamKind.ANSWERS),
              bytes);
      case WATCHDOG ->
          new Reserves(
              driver + watchdogStreams(topology) * control,
              3 * control * controlStreams,
              0,
              0,
              bytes);
      case CLIENT -> null;
    };
  }

  private long inAllGroups(StreamKind stream) {
    return groups * logLength(DriverSettings.termLength(stream, topology));
  }

  public long bytes() {
    return bytes;
  }

  /**
   * Checks that enough memory is free.
   *
   * @param directory the location of the driver's files.
   * @param scarcity receives a {@link StorageSpaceException} if the process can start but may run
   *     out of memory later.
   * @throws TransportException if there is too little memory to start.
   */
  public void check(Path directory, ErrorHandler scarcity) {
    long free;
    try {
      free = Files.getFileStore(directory).getUsableSpace();
    } catch (IOException e) {
      return; // creating a file there will fail too, and report the cause
    }
    if (free < minBytes) {
      throw new TransportException(message(directory, free, minBytes));
    }
    if (free < bytes) {
      scarcity.onError(new StorageSpaceException(message(directory, free, bytes)));
    }
  }

  private String message(Path directory, long free, long needed) {
    return "only "
        + (free >> 20)
        + " MiB of shared memory are free in "
        + directory
        + ", but the media driver's buffers for "
        + process
        + " need "
        + (needed >> 20)
        + " MiB: "
        + WAY_OUT;
  }
}
