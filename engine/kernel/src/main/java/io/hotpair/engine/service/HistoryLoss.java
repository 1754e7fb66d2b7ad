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
 * @see ReplicatedService#onHistoryLoss
 */
public record HistoryLoss(long epoch, long lastKeptSequence, long timestampNs) {}
