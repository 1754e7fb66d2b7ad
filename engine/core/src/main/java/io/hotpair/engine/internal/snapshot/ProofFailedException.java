package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;

/** Thrown when an instance cannot restore a snapshot, or then differs from the live state (S3). */
public final class ProofFailedException extends SnapshotException {
  private static final long serialVersionUID = 1L;

  /** Whether the instance ran out of memory, which a faulty snapshot or a small heap can cause. */
  public final boolean lackedMemory;

  /** {@code restored} is the last record of the snapshot. */
  ProofFailedException(long restored, boolean lackedMemory, Throwable cause) {
    super(
        "a new instance of the service was given the snapshot of record "
            + restored
            + ", and "
            + (lackedMemory ? "it ran out of memory: " + describe(cause) : findingOf(cause)),
        cause);
    this.lackedMemory = lackedMemory;
  }

  private static String findingOf(Throwable cause) {
    if (cause instanceof SnapshotDivergenceException divergence) {
      return "its answers, outputs or digest() differed from the live state's by record "
          + divergence.sequence;
    }
    Throwable thrown = cause instanceof RejectedSnapshotException ? cause.getCause() : cause;
    return thrown == null
        ? "its digest() then differed from that of the instance that wrote the snapshot"
        : "it threw " + describe(thrown);
  }
}
