package io.hotpair.engine.lab.harness.network;

import java.util.concurrent.TimeUnit;

/**
 * The behavior of a link in one direction. Probabilities range from 0 to 1.
 *
 * @param loss the probability that a frame is dropped
 * @param duplication the probability that a frame is delivered twice
 * @param late the probability that a frame is delayed by an extra {@code lateNs}, so that later
 *     frames overtake it
 * @param delayNs the fixed delay of every frame
 * @param jitterNs the maximum random extra delay. Frames are reordered if this exceeds the interval
 *     between them.
 * @param mtu the length of the largest IP packet that is delivered
 * @param nsPerByte the time for which each byte occupies the link, or 0 for an unlimited rate
 */
public record LinkState(
    double loss,
    double duplication,
    double late,
    long delayNs,
    long jitterNs,
    long lateNs,
    int mtu,
    long nsPerByte) {
  private static final int ANY_LENGTH = Integer.MAX_VALUE;
  private static final int TUNNEL_MTU = 1280;
  private static final long NS_PER_MS = 1_000_000;
  private static final double SOME = 0.05;
  private static final double MANY = 0.2;

  /** Delivers every frame immediately. */
  public static final LinkState GOOD = new LinkState(0, 0, 0, 0, 0, 0);

  /** Drops every frame. */
  public static final LinkState CUT = new LinkState(1, 0, 0, 0, 0, 0);

  /** Drops one frame in twenty. */
  public static final LinkState LOSSY = new LinkState(SOME, 0, 0, 0, 0, 0);

  /** Delays every frame by 3 to 6 ms. */
  public static final LinkState SLOW = new LinkState(0, 0, 0, 3 * NS_PER_MS, 3 * NS_PER_MS, 0);

  /** Duplicates one frame in five. */
  public static final LinkState DUPLICATING = new LinkState(0, MANY, 0, 0, 0, 0);

  /** Delays one frame in five by 2 ms, so that later frames overtake it. */
  public static final LinkState REORDERING = new LinkState(0, 0, MANY, 0, 0, 2 * NS_PER_MS);

  /** Silently drops large packets, like a tunnel whose ICMP errors are filtered. */
  public static final LinkState SMALL_MTU = new LinkState(0, 0, 0, 0, 0, 0, TUNNEL_MTU, 0);

  /** Creates a link that limits neither the length of packets nor their rate. */
  public LinkState(
      double loss, double duplication, double late, long delayNs, long jitterNs, long lateNs) {
    this(loss, duplication, late, delayNs, jitterNs, lateNs, ANY_LENGTH, 0);
  }

  /** Returns a link with a rate limit. The switch drops frames while the link's queue is full. */
  public static LinkState throttled(long bytesPerSecond) {
    return new LinkState(
        0, 0, 0, 0, 0, 0, ANY_LENGTH, TimeUnit.SECONDS.toNanos(1) / bytesPerSecond);
  }
}
