package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.record.EpochTable;
import org.agrona.MutableDirectBuffer;

/**
 * The pipeline's access to snapshot transfers: sending a snapshot to a joining replica, and
 * receiving a snapshot from the primary (P8 a).
 *
 * <p>The sequencing thread calls these methods, so they must not block. Slow work runs on another
 * thread, and the caller polls for the result. The default methods neither send nor accept
 * snapshots.
 */
public interface SnapshotTransfers {
  /** An instance that neither sends nor accepts snapshots, for a node that has none. */
  SnapshotTransfers NONE = new SnapshotTransfers() {};

  /** A snapshot that can be sent. */
  interface Served {
    /** Returns the sequence number of the last record in the snapshot. */
    long sequence();

    /** Returns the epoch of the last record in the snapshot. */
    long epoch();

    /** Returns the file's length in bytes. */
    long length();

    /**
     * Reads part of the file into {@code target} at index 0. Returns the number of bytes read, or
     * -1 if the file can no longer be read.
     */
    int read(long position, MutableDirectBuffer target, int length);

    /**
     * Releases the snapshot. Call this once for each time {@link SnapshotTransfers#served} has
     * returned the snapshot.
     */
    default void release() {}
  }

  /**
   * Returns the sequence number of a snapshot that would bring a joining replica up to date faster
   * than sending all its missing records, or 0 if there is no such snapshot.
   */
  default long shortcut(long lastSequence) {
    return 0;
  }

  /** Returns this node's baseline. A replica that lacks its records always gets a shortcut. */
  default Baseline baseline() {
    return Baseline.NONE;
  }

  /**
   * Returns the snapshot to send to a joining replica, or null if none is ready.
   *
   * @param leastSequence the lowest acceptable snapshot sequence, chosen so that the journal has
   *     all later records
   * @param preferredSequence the sequence of the snapshot that the replica has partly received, or
   *     0 if there is none
   */
  default Served served(long leastSequence, long preferredSequence) {
    return null;
  }

  /**
   * Returns the sequence number of the snapshot that is partly or fully received, and neither
   * installed nor discarded. Returns 0 if there is none.
   */
  default long partialSequence() {
    return 0;
  }

  /** Returns how many leading bytes of the partly received snapshot have arrived. */
  default long partialLength() {
    return 0;
  }

  /**
   * Returns whether snapshot chunks are accepted now. The result is false while a fully received
   * snapshot is being verified or is waiting to be installed.
   */
  default boolean isAcceptingChunks() {
    return false;
  }

  /**
   * Handles a received chunk. Ignores the chunk unless it continues the current snapshot or starts
   * a different snapshot.
   */
  default void onChunk(SnapshotChunk chunk) {}

  /**
   * Returns the snapshot that has been fully received, verified and fsynced, or null. It does not
   * count as one of this node's snapshots until {@link #install} (J1).
   */
  default StateSnapshot received() {
    return null;
  }

  /**
   * Returns the copy of the outputs before the {@link #received} snapshot, or null if there are
   * none.
   */
  default CopiedOutputs copiedOutputs() {
    return null;
  }

  /**
   * Returns false while copying or installing outputs would fill the disk, which would stop the
   * node.
   */
  default boolean hasSpaceForOutputs() {
    return true;
  }

  /**
   * Returns the first output that a joining replica must wait for, however long the log is (E3).
   */
  default long firstOutputToSend() {
    return 0;
  }

  /**
   * Makes the received snapshot and its outputs durable as this node's own. This waits for the
   * disk. The journal must be reset next, and that step decides whether they count after a crash.
   */
  default void install() {}

  /** Returns how many copied outputs have entered the output log. This is a part of restoring. */
  default long installedOutputs() {
    return 0;
  }

  /**
   * Makes the received snapshot partial again, so that only a primary that has the same snapshot
   * can complete it.
   */
  default void reopen() {}

  /**
   * Gives up whatever has been received and not installed.
   *
   * @param own this node's history. A complete snapshot outside that history is set aside (R3).
   */
  default void discard(EpochTable own) {}

  /**
   * Runs a task that replaces the service's state with a snapshot. No other code uses the state
   * until the task ends. If restoring is slow, implementations run the task on another thread,
   * because the calling thread must keep sending heartbeats.
   */
  default void restore(Runnable work) {
    work.run();
  }
}
