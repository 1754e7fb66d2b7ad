package io.hotpair.transport;

import io.aeron.Image;
import io.aeron.ReservedValueSupplier;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.FrameRejections.Reason;
import org.agrona.collections.LongHashSet;

/**
 * The cluster that this process belongs to. Every frame carries its id, in the reserved value of
 * Aeron's header, and frames of another cluster are dropped before anything else is looked at: two
 * clusters on the same groups and ports never hear each other. A process that does not know its
 * cluster yet sends {@link #UNKNOWN}. Any thread reads it; only the first frame of another cluster
 * allocates.
 */
public final class ClusterId {
  /** Of a process that was not told yet. */
  public static final long UNKNOWN = 0;

  /** For processes that are launched without one. */
  private static final long COMMON = 1;

  /** More clusters than anybody has on one network; what comes behind them is only counted. */
  private static final int MAX_OTHERS = 64;

  private final ClusterListener listener;
  private final LongHashSet others = new LongHashSet();
  private final ReservedValueSupplier stamp = (buffer, offset, length) -> this.id;
  private volatile long id;
  private volatile long lastOther;

  /**
   * Creates one that is not known yet.
   *
   * @param listener is told once of each other cluster that is heard, once this one is known.
   */
  public ClusterId(ClusterListener listener) {
    this.listener = listener;
  }

  /** One for all processes that are not told their cluster by a watchdog. */
  static ClusterId common() {
    ClusterId common = new ClusterId((clusterId, source) -> {});
    common.set(COMMON);
    return common;
  }

  /**
   * Sets it, once.
   *
   * @param value not {@link #UNKNOWN}.
   * @throws IllegalStateException if it is known already, and another.
   */
  public synchronized void set(long value) {
    if (value == UNKNOWN) {
      throw new IllegalArgumentException("0 is not a valid cluster id");
    }
    if (id != UNKNOWN && id != value) {
      throw new IllegalStateException(
          "this process belongs to cluster " + text(id) + ", not to " + text(value));
    }
    id = value;
  }

  /**
   * The id.
   *
   * @return {@link #UNKNOWN} until it is set.
   */
  public long get() {
    return id;
  }

  /**
   * An id as people read it.
   *
   * @param clusterId of any cluster.
   * @return 16 hexadecimal digits.
   */
  public static String text(long clusterId) {
    String digits = Long.toHexString(clusterId);
    return "0".repeat(2 * Long.BYTES - digits.length()) + digits;
  }

  /** Puts the id into the header of each fragment that is sent. */
  ReservedValueSupplier stamp() {
    return stamp;
  }

  boolean isKnown() {
    return id != UNKNOWN;
  }

  /** Whether a fragment comes from this cluster. */
  boolean isOwn(Header header) {
    long from = header.reservedValue();
    return from == id && from != UNKNOWN;
  }

  /** Whether the sender of a fragment did not know its cluster yet. */
  static boolean isFromNone(Header header) {
    return header.reservedValue() == UNKNOWN;
  }

  /**
   * Drops a fragment that is not for this process. Who does not know its own cluster cannot tell
   * whether it is of another one: then it is not counted.
   */
  void drop(Header header, FrameRejections rejections) {
    if (isKnown()) {
      rejections.reject(Reason.CLUSTER);
      note(header);
    }
  }

  private void note(Header header) {
    long other = header.reservedValue();
    if (other != UNKNOWN && other != lastOther && isNews(other)) {
      listener.onOtherCluster(other, sourceOf(header));
    }
  }

  static String sourceOf(Header header) {
    return header.context() instanceof Image image ? image.sourceIdentity() : "unknown";
  }

  private synchronized boolean isNews(long other) {
    lastOther = other;
    return others.size() < MAX_OTHERS && others.add(other);
  }
}
