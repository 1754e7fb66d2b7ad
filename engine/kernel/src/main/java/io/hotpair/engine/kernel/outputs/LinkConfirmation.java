package io.hotpair.engine.kernel.outputs;

/**
 * A target's statement that it has stored a link's outputs up to {@code number} (K2).
 *
 * @param epoch the epoch of that output, or 0 if it is unknown.
 * @param targetEpoch with {@code targetSequence}, the target's record at which the link had that
 *     position. The record is committed, and is fsynced on the sender.
 */
public record LinkConfirmation(long number, long epoch, long targetEpoch, long targetSequence) {
  boolean isBefore(LinkConfirmation other) {
    return targetEpoch != other.targetEpoch
        ? targetEpoch < other.targetEpoch
        : targetSequence < other.targetSequence;
  }
}
