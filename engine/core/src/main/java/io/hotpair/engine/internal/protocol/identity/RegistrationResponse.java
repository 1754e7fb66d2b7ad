package io.hotpair.engine.internal.protocol.identity;

/**
 * The watchdog's response to a registration request ({@link RegistrationRequest}).
 *
 * @param incarnation the process's new incarnation, or 0 if the request was refused
 * @param registerId the register that the process must follow
 * @param configuration the cluster configuration, or null if there is none yet
 * @param reason for a refused request, the cause and what happens next; for an accepted request,
 *     why no node is serving yet, or empty if a node is serving
 */
public record RegistrationResponse(
    long incarnation,
    long clusterId,
    long registerId,
    ClusterConfiguration configuration,
    String reason) {
  /** Returns a copy that explains why no node can serve yet. A refusal is returned unchanged. */
  public RegistrationResponse whileWaiting(String why) {
    return isAccepted()
        ? new RegistrationResponse(incarnation, clusterId, registerId, configuration, why)
        : this;
  }

  public boolean isAccepted() {
    return incarnation > 0;
  }
}
