package io.hotpair.engine.kernel.node.membership;

/**
 * Thrown when the watchdog has registered a newer process under this node's id, or the cluster
 * configuration has changed. That can happen while this process is unreachable or outside the view.
 * This process cannot take part in the cluster. If the replica is launched again, the watchdog
 * registers it once the cause is gone.
 */
public final class ReplacedProcessException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplacedProcessException(String why) {
    super(
        "the watchdog has dropped this process: "
            + why
            + " Launch the replica again to register it again");
  }
}
