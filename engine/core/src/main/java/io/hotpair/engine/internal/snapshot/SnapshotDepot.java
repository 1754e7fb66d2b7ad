package io.hotpair.engine.internal.snapshot;

import org.agrona.MutableDirectBuffer;

/**
 * A node's snapshots as its pipeline sees them: one to be sent to a follower, one that is coming
 * from the primary (P8 a). The sequencing thread calls it, so nothing here may block: what takes
 * long is done elsewhere, and asked for again. By default it serves none, and takes none.
 */
public interface SnapshotDepot {
  /** That of a node without snapshots. */
  SnapshotDepot NONE = new SnapshotDepot() {};

  /** A snapshot that can be sent. */
  interface Served {
    /** Sequence of the last record that is in it. */
    long sequence();

    /** Epoch of that record. */
    long epoch();

    /** Length of the file in bytes. */
    long length();

    /**
     * Reads a piece of the file to index 0 of the target; returns its length, -1 if the file can no
     * longer be read.
     */
    int read(long position, MutableDirectBuffer target, int length);

    /** Ends this use of the snapshot. Call it once for each time that the depot returned it. */
    default void release() {}
  }

  /**
   * The last sequence in a snapshot with which a follower is level sooner than with all the records
   * that it misses; 0 if there is none like that.
   */
  default long shortcut(long lastSequence) {
    return 0;
  }

  /**
   * The snapshot to be sent to a follower: not older than {@code leastSequence}, so that the
   * journal goes on behind it; by preference the one that the follower has a part of, 0 for none.
   * Null if there is none, or none is ready yet.
   */
  default Served served(long leastSequence, long preferredSequence) {
    return null;
  }

  /** Sequence of the snapshot of which a part has come; 0 if there is none. */
  default long partialSequence() {
    return 0;
  }

  /** How many bytes of that snapshot have come: the first ones of the file. */
  default long partialLength() {
    return 0;
  }

  /**
   * Whether pieces are wanted: not while one that came whole is being looked at, or is not used
   * yet.
   */
  default boolean isTakingPieces() {
    return false;
  }

  /**
   * A piece has come. One that does not continue what is there is ignored, unless it begins another
   * snapshot.
   */
  default void onPiece(SnapshotPiece piece) {}

  /** The snapshot that has come whole, was verified and is on the disk; null if there is none. */
  default StateSnapshot received() {
    return null;
  }

  /**
   * Puts a snapshot in the place of the service's state, which nobody else uses until that is done:
   * where it takes long, on another thread than the one that calls this and has heartbeats to send.
   */
  default void restore(Runnable work) {
    work.run();
  }

  /** That snapshot is in place, or is not wanted any more. */
  default void onReceivedUsed() {}
}
