package io.hotpair.transport.frame;

import io.aeron.Image;
import io.aeron.ReservedValueSupplier;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.FrameRejections.Reason;
import org.agrona.collections.LongHashSet;

/**
 * The id of the cluster that this process belongs to. Every frame carries the id in the reserved
 * value of its Aeron header. Frames from another cluster are dropped before decoding, so two
 * clusters can share multicast groups and ports. A process that does not know its cluster yet sends
 * {@link #UNKNOWN}.
 *
 * <p>Thread-safe. Only the first frame from another cluster causes an allocation.
 */
public final class ClusterId {
  /** The value that a process uses until it learns its cluster id. */
  public static final long UNKNOWN = 0;

  /** The id shared by all processes that are launched without a cluster id. */
  private static final long COMMON = 1;

  /**
   * The maximum number of other clusters to report. Frames from any further clusters are only
   * counted.
   */
  private static final int MAX_OTHERS = 64;

  private final ClusterListener listener;
  private final LongHashSet others = new LongHashSet();
  private final ReservedValueSupplier stamp = (buffer, offset, length) -> this.id;
  private volatile long id;
  private volatile long lastOther;

  /**
   * Creates an id that is still unknown.
   *
   * @param listener is notified once of each other cluster that sends frames after this id has been
   *     set.
   */
  public ClusterId(ClusterListener listener) {
    this.listener = listener;
  }

  /** Returns the shared id for processes that do not get a cluster id from a watchdog. */
  public static ClusterId common() {
    ClusterId common = new ClusterId((clusterId, source) -> {});
    common.set(COMMON);
    return common;
  }

  /**
   * Sets the id, which then stays until {@link #forget} is called.
   *
   * @param value any value except {@link #UNKNOWN}.
   * @throws IllegalStateException if a different id has already been set.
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

  /** Makes the id unknown again, so that a subscriber can find out which cluster responds now. */
  public synchronized void forget() {
    id = UNKNOWN;
  }

  /** Returns the id, or {@link #UNKNOWN} if it has not been set. */
  public long get() {
    return id;
  }

  /** Formats a cluster id as 16 hexadecimal digits. */
  public static String text(long clusterId) {
    String digits = Long.toHexString(clusterId);
    return "0".repeat(2 * Long.BYTES - digits.length()) + digits;
  }

  /** Returns the supplier that writes the id into the header of each outgoing fragment. */
  public ReservedValueSupplier stamp() {
    return stamp;
  }

  public boolean isKnown() {
    return id != UNKNOWN;
  }

  /** Returns whether a fragment comes from this cluster. */
  public boolean isOwn(Header header) {
    long from = header.reservedValue();
    return from == id && from != UNKNOWN;
  }

  /** Returns whether the sender of a fragment did not know its cluster id yet. */
  public static boolean isFromNone(Header header) {
    return header.reservedValue() == UNKNOWN;
  }

  /**
   * Counts a fragment that is not for this process, and reports its cluster. Does nothing while
   * this id is unknown, because the fragment may then be from this cluster.
   */
  public void drop(Header header, FrameRejections rejections) {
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

  public static String sourceOf(Header header) {
    return header.context() instanceof Image image ? image.sourceIdentity() : "unknown";
  }

  private synchronized boolean isNews(long other) {
    lastOther = other;
    return others.size() < MAX_OTHERS && others.add(other);
  }
}
