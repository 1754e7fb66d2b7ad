package io.hotpair.engine.internal.snapshot;

/** Thrown when two service instances on one node reach different states from the same records. */
public final class SnapshotDivergenceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public final long sequence;
  public final long liveDigest;
  public final long replayedDigest;

  SnapshotDivergenceException(long sequence, long liveDigest, long replayedDigest) {
    super(
        "at record "
            + sequence
            + " the live state's digest is "
            + Long.toHexString(liveDigest)
            + ", but a replay of the same journal gives "
            + Long.toHexString(replayedDigest)
            + ": the service is not deterministic, or its instances share state; no snapshot was"
            + " written");
    this.sequence = sequence;
    this.liveDigest = liveDigest;
    this.replayedDigest = replayedDigest;
  }
}
