package io.hotpair.engine.kernel.node.sessions;

/** How a client's message has reached this node. */
public enum ClientPath {
  /** Directly from the client. */
  DIRECT,

  /** From a standby, which has relayed it to the primary (L4). */
  RELAYED
}
