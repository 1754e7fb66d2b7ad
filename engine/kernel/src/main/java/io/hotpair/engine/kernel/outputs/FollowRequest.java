package io.hotpair.engine.kernel.outputs;

/**
 * The request that a subscriber sends periodically to start and maintain its subscription.
 *
 * @param followerId an id that the subscriber has chosen.
 * @param startedNs when the subscriber started, in nanoseconds since 1970-01-01T00:00Z on its
 *     host's clock.
 * @param ask a counter that the subscriber increments to make the nodes send all outputs after its
 *     position again. With 0, the subscriber is only discovering the nodes and gets no outputs.
 * @param streamId the stream's id, which is used only if {@code streamName} is empty.
 * @param streamName the name of a public stream, or empty.
 * @param number the number of the last output that the subscriber has received.
 * @param epoch the epoch of that output, or 0 if it is unknown.
 * @param responseStreamId the Aeron stream on which the subscriber listens.
 * @param responseChannel the Aeron channel on which the subscriber listens.
 */
public record FollowRequest(
    long followerId,
    long startedNs,
    int ask,
    long streamId,
    String streamName,
    long number,
    long epoch,
    int responseStreamId,
    String responseChannel) {
  /**
   * The stream name with which a client probes the cluster. No service can declare this name, so a
   * serving node of any release responds with a refusal, and repeats it while the requests last.
   */
  public static final String PROBE = "PROBE";

  public boolean isProbe() {
    return streamName.equals(PROBE);
  }
}
