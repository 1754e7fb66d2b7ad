package io.hotpair.engine.internal.node;

/**
 * A later process of this node was let in while this one was not heard, or was no member: this one
 * takes part in nothing any more. Launched again it asks anew, and is let in if the other one is
 * gone.
 */
public final class ReplacedProcessException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplacedProcessException(String why) {
    super("this process was replaced: " + why + ". Launch the replica again to register it again");
  }
}
