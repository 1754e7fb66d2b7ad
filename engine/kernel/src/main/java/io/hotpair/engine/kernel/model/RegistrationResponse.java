package io.hotpair.engine.kernel.model;

/**
 * The watchdog's response to a registration request ({@link RegistrationRequest}).
 *
 * @param incarnation the process's new incarnation, or 0 if the request was refused
 * @param registerId the register whose views the process must accept
 * @param configuration the cluster configuration, or null if there is none yet
 * @param reason an explanation for the operator. A refusal gives its cause and what happens next.
 *     An acceptance explains why no node is serving yet, and has an empty reason if a node is
 *     serving.
 * @param timeline the timeline of the register
 */
public record RegistrationResponse(
    long incarnation,
    long clusterId,
    long registerId,
    ClusterConfiguration configuration,
    String reason,
    Timeline timeline) {
  /** Returns a copy that explains why no node can serve yet. A refusal is returned unchanged. */
  public RegistrationResponse whileWaiting(String why) {
    return isAccepted()
        ? new RegistrationResponse(incarnation, clusterId, registerId, configuration, why, timeline)
        : this;
  }

  public boolean isAccepted() {
    return incarnation > 0;
  }
}
