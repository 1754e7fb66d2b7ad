package io.hotpair.engine.internal.protocol.identity;

/**
 * The watchdog's answer to a {@link Claim}.
 *
 * @param incarnation that the process has from now on; 0 if it is not let in.
 * @param registerId that it is to follow.
 * @param terms on which the pair agrees, null if there are none yet.
 * @param reason why it is not let in, and what goes on; if it is, why nobody serves yet, and empty
 *     while somebody does.
 */
public record Welcome(
    long incarnation, long clusterId, long registerId, Terms terms, String reason) {
  /** The same to a process that is let in, while nobody may serve. */
  public Welcome whileWaiting(String why) {
    return isLetIn() ? new Welcome(incarnation, clusterId, registerId, terms, why) : this;
  }

  public boolean isLetIn() {
    return incarnation > 0;
  }
}
