package io.hotpair.engine.internal.protocol.identity;

/**
 * The watchdog's response to a registration request ({@link Claim}).
 *
 * @param incarnation the process's new incarnation, or 0 if the request was refused
 * @param registerId the register that the process must follow
 * @param terms the cluster configuration, or null if there is none yet
 * @param reason for a refused request, the cause and what happens next; for an accepted request,
 *     why no node is serving yet, or empty if a node is serving
 */
public record Welcome(
    long incarnation, long clusterId, long registerId, Terms terms, String reason) {
  /** Returns a copy that explains why no node can serve yet. A refusal is returned unchanged. */
  public Welcome whileWaiting(String why) {
    return isLetIn() ? new Welcome(incarnation, clusterId, registerId, terms, why) : this;
  }

  public boolean isLetIn() {
    return incarnation > 0;
  }
}
