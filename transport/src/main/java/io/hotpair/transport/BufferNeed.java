package io.hotpair.transport;

import io.aeron.exceptions.StorageSpaceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.ErrorHandler;

/**
 * How much memory the buffers of a process's media driver take once its streams have been written
 * through. They are sparse files in shared memory: a process starts well with far less, and what it
 * writes to a page for which there is none ends it later, or no client gets in.
 */
public final class BufferNeed {
  /** What to do about too little. */
  public static final String WAY_OUT =
      "enlarge /dev/shm (docker run --shm-size=256m; Kubernetes: an emptyDir of medium Memory at"
          + " /dev/shm), or set hotpair.aeron.dir to a directory with more room";

  private static final long TERMS = 3;

  /** Counters with their labels, commands, errors, losses: most of it is touched at the start. */
  private static final long DRIVER = 13L << 20;

  private final String process;
  private final long leastBytes;
  private final long bytes;
  private final Topology topology;

  private BufferNeed(String process, Topology topology, long leastBytes, long bytes) {
    this.process = process;
    this.topology = topology;
    this.leastBytes = leastBytes;
    this.bytes = bytes;
  }

  /**
   * Of a node with one client; each further client takes two streams more. It does not begin
   * without what records, operations and answers take; catching up takes the rest.
   *
   * @param topology of the pair.
   * @return the need.
   */
  public static BufferNeed ofNode(Topology topology) {
    int nodes = topology.nodeIds().size();
    // It sends two control streams and hears two of each other node, and the watchdog's.
    long always =
        DRIVER
            + (2L * topology.followerIds().size() + 1) * of(StreamKind.CONTROL, topology)
            + nodes * of(StreamKind.RECORDS, topology)
            + of(StreamKind.INGRESS, topology)
            + of(StreamKind.ANSWERS, topology);
    long bytes = always + nodes * of(StreamKind.CATCH_UP, topology);
    return new BufferNeed("a node with one client", topology, always, bytes);
  }

  /**
   * Of the watchdog.
   *
   * @param topology of the pair.
   * @return the need.
   */
  public static BufferNeed ofWatchdog(Topology topology) {
    long streams = 2L * topology.followerIds().size() + 1;
    long always = DRIVER + streams * of(StreamKind.CONTROL, topology);
    return new BufferNeed("the watchdog", topology, always, always);
  }

  /**
   * Of a client. It begins with room for one stream, as one that offers little needs no more.
   *
   * @param topology of the pair, each node of which answers.
   * @return the need.
   */
  public static BufferNeed ofClient(Topology topology) {
    long least = DRIVER + of(StreamKind.INGRESS, topology);
    long answers = topology.nodeIds().size() * of(StreamKind.ANSWERS, topology);
    return new BufferNeed("a client", topology, least, least + answers);
  }

  /**
   * Of a process that does the same for several groups on one media driver.
   *
   * @param groups how many.
   * @return the need of all together.
   */
  public BufferNeed forGroups(int groups) {
    return new BufferNeed(
        process + " (for " + groups + " components)",
        topology,
        DRIVER + groups * (leastBytes - DRIVER),
        DRIVER + groups * (bytes - DRIVER));
  }

  private static long of(StreamKind kind, Topology topology) {
    return TERMS * DriverSettings.termLength(kind, topology.longestOperation());
  }

  /** The term length of a client that is configured like this process. */
  int ingressTermLength() {
    return DriverSettings.termLength(StreamKind.INGRESS, topology.longestOperation());
  }

  long bytes() {
    return bytes;
  }

  /**
   * Looks whether it is there.
   *
   * @param directory where the driver's files are, or will be.
   * @param scarcity is told with a {@link StorageSpaceException} if the process can begin and may
   *     have too little later.
   * @throws TransportException if it cannot begin.
   */
  void check(Path directory, ErrorHandler scarcity) {
    long free;
    try {
      free = Files.getFileStore(directory).getUsableSpace();
    } catch (IOException e) {
      return; // whoever makes a file there meets the same trouble, and names it
    }
    if (free < leastBytes) {
      throw new TransportException(message(directory, free, leastBytes));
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
