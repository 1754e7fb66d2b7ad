package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;

/** Whether client messages may become records now. Used on the sequencing thread. */
public final class IntakeGate {
  private final ReplicaProtocol protocol;
  private boolean isPaused;

  IntakeGate(ReplicaProtocol protocol) {
    this.protocol = protocol;
  }

  /** Pauses or resumes intake. */
  public void pause(boolean isPaused) {
    this.isPaused = isPaused;
  }

  boolean isPaused() {
    return isPaused;
  }

  /** Returns whether this node is sequencing, and intake is not paused. */
  boolean isOpen() {
    return protocol.isSequencing() && !isPaused;
  }
}
