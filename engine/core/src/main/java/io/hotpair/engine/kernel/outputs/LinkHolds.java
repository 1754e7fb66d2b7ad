package io.hotpair.engine.kernel.outputs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the part of the output log that must not be pruned because links still need it (O9). Each
 * link periodically reports its position, and all later outputs are retained. The entire log is
 * retained until every link has reported. Used on the apply thread unless a method states
 * otherwise.
 */
public final class LinkHolds {
  private static final long MARK = 1L << 62;
  private static final int RANDOM_BITS = 30;

  /**
   * The maximum number of position samples stored for a link that keeps reporting but makes no
   * progress. The outputs that the link needs are retained even after the limit is reached.
   */
  private static final int MAX_SAMPLES = 1024;

  private final Map<Long, Link> links = new HashMap<>();
  private volatile long heldFrom;

  /** An instance without links, which retains nothing. */
  public static final LinkHolds NONE = new LinkHolds(List.of());

  /**
   * A stream's last output number, paired with the output log's end position at the same moment.
   * Once a link has received that output, the link no longer needs the log up to that position.
   */
  private record Sample(long number, long position) {}

  private static final class Link {
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long takenTo;
  }

  /**
   * Creates a tracker for the links that read this component's streams.
   *
   * @param names the names of the links, as returned by {@link #nameOf}.
   */
  public LinkHolds(List<String> names) {
    names.forEach(name -> links.put(keyOf(name), new Link()));
    heldFrom = links.isEmpty() ? Long.MAX_VALUE : 1;
  }

  /**
   * Returns the name of the link from a stream to a receiving cluster. The sender and the receiver
   * both identify the link by this name.
   */
  public static String nameOf(String stream, String cluster) {
    return stream + " -> " + cluster;
  }

  /**
   * Returns a new subscriber id that encodes a link's name. The source component uses the id to
   * recognize the subscriber as that link.
   */
  public static long newFollowerId(String name, long randomBits) {
    long random = randomBits >>> (Long.SIZE - RANDOM_BITS);
    return MARK | keyOf(name) << RANDOM_BITS | random;
  }

  private static long keyOf(String name) {
    return Integer.toUnsignedLong(name.hashCode());
  }

  /** Handles a subscriber's position report. Subscribers that are not links are ignored. */
  void onFollow(long followerId, long number, long last, long position) {
    Link link = (followerId & MARK) == 0 ? null : links.get((followerId ^ MARK) >> RANDOM_BITS);
    if (link == null) {
      return;
    }
    while (!link.samples.isEmpty() && link.samples.peekFirst().number() <= number) {
      link.takenTo = Math.max(link.takenTo, link.samples.pollFirst().position());
    }
    boolean hasAdvanced = link.samples.isEmpty() || link.samples.peekLast().position() < position;
    if (hasAdvanced && link.samples.size() < MAX_SAMPLES) {
      link.samples.addLast(new Sample(last, position));
    }
    long least = Long.MAX_VALUE;
    for (Link each : links.values()) {
      least = Math.min(least, each.takenTo + 1);
    }
    heldFrom = least;
  }

  /**
   * Returns the first log position that a link still needs, or {@link Long#MAX_VALUE}. Thread-safe.
   */
  public long heldFrom() {
    return heldFrom;
  }
}
