package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.journal.record.SkipTable;
import org.jspecify.annotations.Nullable;

/**
 * Hands a digest from the apply thread to the one thread that stores digests, without allocating on
 * the apply thread. That thread owns the fields while a sample is requested.
 */
public final class DigestSample {
  private volatile boolean isRequested;
  private long sequence;
  private long digest;
  private long epoch;
  private long timestampNs;

  /** Asks the apply thread for the digest after its last record. */
  public void request() {
    isRequested = true;
  }

  boolean isRequested() {
    return isRequested;
  }

  /** Answers the request. The epoch is 0 if no replay may be compared with this digest. */
  void put(long lastSequence, long itsDigest, long itsEpoch, long itsTimestampNs) {
    sequence = lastSequence;
    digest = itsDigest;
    epoch = itsEpoch;
    timestampNs = itsTimestampNs;
    isRequested = false;
  }

  /** Returns the latest sample, or null if there is none or a request is unanswered. */
  public @Nullable StoredDigest get(SkipTable skips) {
    if (isRequested || sequence == 0) {
      return null;
    }
    return new StoredDigest(
        sequence, digest, epoch, StoredDigest.historyOf(sequence, timestampNs, skips));
  }
}
