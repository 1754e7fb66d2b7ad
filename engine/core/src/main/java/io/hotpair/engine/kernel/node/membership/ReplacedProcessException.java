package io.hotpair.engine.kernel.node.membership;

/**
 * Thrown when the watchdog has registered a newer process under this node's id. That can happen
 * while this process is unreachable or outside the view. This process can no longer take part in
 * the cluster. If the replica is launched again, the watchdog registers it after the newer process
 * has exited.
 */
public final class ReplacedProcessException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplacedProcessException(String why) {
    super("this process was replaced: " + why + ". Launch the replica again to register it again");
  }
}
