package io.hotpair.transport;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntConsumer;

/**
 * Counts frames that were refused, by reason. Any thread may count and read; one is usually shared
 * by all adapters of a process.
 */
public final class FrameRejections {
  /** Why a frame was refused: the first check that it failed. */
  public enum Reason {
    /** Of another cluster, or of none. */
    CLUSTER,
    /** Of a client that speaks for another one. */
    SPEAKER,
    /** Shorter than the message header. */
    TOO_SHORT,
    /** Of another schema. */
    SCHEMA,
    /** Of a version of the schema that is not understood. */
    VERSION,
    /** Not a message that belongs on this stream. */
    TEMPLATE,
    /** The block length is not that of the version. */
    BLOCK_LENGTH,
    /** Its parts do not add up to its length. */
    LENGTH,
    /** A field is out of its range. */
    FIELD,
    /** A fragment of a message that is too long, is incomplete or finds no memory. */
    FRAGMENT,
    /** A datagram without a valid signature, or with one where the process has no key. */
    SIGNATURE,
    /** A datagram whose Aeron frames are malformed. */
    DATAGRAM,
    /** A datagram that contradicts its stream's parameters or earlier frames. */
    STREAM,
    /** The setup frame of a stream for which there is too little memory. */
    CAPACITY
  }

  private final AtomicLongArray counts = new AtomicLongArray(Reason.values().length);
  private final AtomicLong toldVersions = new AtomicLong();
  private final IntConsumer otherVersions;

  /** Creates one that only counts. */
  public FrameRejections() {
    this(version -> {});
  }

  /**
   * Creates it.
   *
   * @param otherVersions told once of each version of the wire that is heard and not understood.
   */
  public FrameRejections(IntConsumer otherVersions) {
    this.otherVersions = otherVersions;
  }

  /**
   * The oldest version of the wire that this build speaks.
   *
   * @return one whose builds hear this one, and are heard.
   */
  public static int oldestSpoken() {
    return FrameCheck.OLDEST_VERSION;
  }

  /**
   * The newest version of the wire that this build speaks.
   *
   * @return that of its schema; of the next one it understands only what this one has, too.
   */
  public static int newestSpoken() {
    return FrameCheck.VERSION;
  }

  /** Which versions of the wire are understood here. */
  public static String understood() {
    return FrameCheck.OLDEST_VERSION + " to " + FrameCheck.NEWEST_VERSION;
  }

  /** Counts a frame of another version. */
  void rejectVersion(int version) {
    reject(Reason.VERSION);
    long bit = 1L << version; // of 64 versions the first: whoever sends noise is not told for ever
    if ((toldVersions.get() & bit) == 0
        && (toldVersions.getAndUpdate(told -> told | bit) & bit) == 0) {
      otherVersions.accept(version);
    }
  }

  /**
   * Counts one.
   *
   * @param reason why it was refused.
   * @return false, so that a check can return it.
   */
  boolean reject(Reason reason) {
    counts.getAndIncrement(reason.ordinal());
    return false;
  }

  /**
   * How many were refused for a reason.
   *
   * @param reason to ask for.
   * @return the number since the start.
   */
  public long count(Reason reason) {
    return counts.get(reason.ordinal());
  }

  /**
   * How many were refused.
   *
   * @return the number since the start.
   */
  public long total() {
    long total = 0;
    for (int i = 0; i < counts.length(); i++) {
      total += counts.get(i);
    }
    return total;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("refused frames:");
    for (Reason reason : Reason.values()) {
      text.append(' ').append(reason).append('=').append(count(reason));
    }
    return text.toString();
  }
}
