package io.hotpair.engine.kernel.state;

import io.hotpair.journal.record.EpochTable;

/**
 * The metadata of a snapshot.
 *
 * @param sequence the sequence number of the last record in the snapshot
 * @param epoch the epoch of the last record
 * @param timestampNs the timestamp of the last record, in nanoseconds since 1970-01-01T00:00Z on
 *     the primary's clock
 * @param digest the digest of the state, including the answers
 * @param epochs the epochs of all records, up to and including the last record
 */
public record SnapshotHeader(
    String cluster,
    String service,
    long sequence,
    long epoch,
    long timestampNs,
    long digest,
    EpochTable epochs) {
  /** The maximum number of epochs that the header of a snapshot file can contain. */
  public static final int MAX_EPOCHS = 65_534;

  /** What an operator does if a node's service has another name than the cluster's. */
  public static final String OTHER_SERVICE_REMEDY =
      "Run the cluster's service. If you have renamed the"
          + " service's class, override name() to return the earlier name";

  /**
   * Checks that the snapshot covers at least one record, and that the epoch table ends at its last
   * record.
   */
  public SnapshotHeader {
    if (sequence <= 0 || epochs.lastSequence() != sequence || epochs.lastEpoch() != epoch) {
      throw new IllegalArgumentException(
          "snapshot of record "
              + sequence
              + " of epoch "
              + epoch
              + ", but its epochs end with record "
              + epochs.lastSequence()
              + " of epoch "
              + epochs.lastEpoch());
    }
  }
}
