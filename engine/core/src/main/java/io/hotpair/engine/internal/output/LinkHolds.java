package io.hotpair.engine.internal.output;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What of an output log other components have not taken yet (O9). A link says again and again how
 * far it is; what came behind that is kept, and all of it until each link was heard. Apply thread,
 * but for what says otherwise.
 */
public final class LinkHolds {
  private static final long MARK = 1L << 62;
  private static final int RANDOM_BITS = 30;

  /**
   * A link that is heard and takes nothing for longer has no more of them; it holds all the same.
   */
  private static final int MOST_SAMPLES = 1024;

  private final Map<Long, Link> links = new HashMap<>();
  private volatile long heldFrom;

  /** Nothing is held. */
  public static final LinkHolds NONE = new LinkHolds(List.of());

  /** How far the log and the stream were when a link was last heard. */
  private record Sample(long number, long position) {}

  private static final class Link {
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long takenTo;
  }

  /** With the links from this component's streams, by {@link #nameOf}. */
  public LinkHolds(List<String> names) {
    names.forEach(name -> links.put(keyOf(name), new Link()));
    heldFrom = links.isEmpty() ? Long.MAX_VALUE : 1;
  }

  /** By what both ends know the link to a pair that takes operations from a stream. */
  public static String nameOf(String stream, String cluster) {
    return stream + " -> " + cluster;
  }

  /** An id for a process that follows for a link. */
  public static long newFollowerId(String name) {
    long random = ThreadLocalRandom.current().nextLong(1L << RANDOM_BITS);
    return MARK | keyOf(name) << RANDOM_BITS | random;
  }

  private static long keyOf(String name) {
    return Integer.toUnsignedLong(name.hashCode());
  }

  /** A follower says how far it is. */
  void onFollow(long followerId, long number, long last, long position) {
    Link link = (followerId & MARK) == 0 ? null : links.get((followerId ^ MARK) >> RANDOM_BITS);
    if (link == null) {
      return;
    }
    while (!link.samples.isEmpty() && link.samples.peekFirst().number() <= number) {
      link.takenTo = Math.max(link.takenTo, link.samples.pollFirst().position());
    }
    boolean isNews = link.samples.isEmpty() || link.samples.peekLast().position() < position;
    if (isNews && link.samples.size() < MOST_SAMPLES) {
      link.samples.addLast(new Sample(last, position));
    }
    long least = Long.MAX_VALUE;
    for (Link each : links.values()) {
      least = Math.min(least, each.takenTo + 1);
    }
    heldFrom = least;
  }

  /** From which position on the log is needed; {@link Long#MAX_VALUE} for none. Any thread. */
  public long heldFrom() {
    return heldFrom;
  }
}
