package io.hotpair.engine.internal.node;

/**
 * Thrown when the watchdog has registered a later process for this node. That can happen while this
 * process is unreachable or outside the view. This process can no longer take part in the cluster.
 * If the replica is launched again, it is registered once the other process is gone.
 */
public final class ReplacedProcessException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplacedProcessException(String why) {
    super("this process was replaced: " + why + ". Launch the replica again to register it again");
  }
}
