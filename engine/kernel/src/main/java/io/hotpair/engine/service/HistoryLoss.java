package io.hotpair.engine.service;

/**
 * Describes an event after which the cluster may lack operations that it had acknowledged. Often
 * nothing was really lost, but the cluster cannot know that.
 *
 * @param epoch the loss epoch, which is the first epoch after the event. It is higher than in every
 *     earlier call to this state.
 * @param lastKeptSequence the last record that is certainly kept. Whatever was acknowledged after
 *     it, and before the event, may be lost.
 * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z. It is later than
 *     the lost records' timestamps if the clocks are right.
 * @param cause the event. If several have occurred since the last record, it is the latest.
 * @see ReplicatedService#onHistoryLoss
 */
public record HistoryLoss(long epoch, long lastKeptSequence, long timestampNs, Cause cause) {
  /** The kind of event. A later release may add constants. */
  public enum Cause {
    /** Release 0.5.0 has recorded the event, or the cluster still used that release's rules. */
    UNKNOWN,

    /**
     * All members have restarted, and may have lost what they had acknowledged from memory. A crash
     * of the kernel or a failed disk has the same effect as a power failure.
     */
    POWER_FAILURE,

    /** An operator has run {@code hotpair promote}. */
    FORCED_PROMOTION,

    /** An operator has run {@code hotpair accept} for a directory, which may be an old copy. */
    ACCEPTED_MOVE,

    /** An operator has run {@code hotpair accept-replay}, so earlier results have changed. */
    ACCEPTED_REPLAY,

    /** An operator has run {@code hotpair declare-rollback}. */
    ROLLBACK,

    /** The cluster was restored from a backup. */
    RESTORE,

    /** The cluster starts with an imported state. It has acknowledged nothing yet. */
    IMPORT
  }
}
