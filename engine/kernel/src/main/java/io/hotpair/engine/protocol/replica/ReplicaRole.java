package io.hotpair.engine.protocol.replica;

/** A replica's role, which follows from the view that the replica has installed. */
public enum ReplicaRole {
  /**
   * The replica has no role. Either the watchdog has not assigned a role yet, or the replica has
   * failed or is closed.
   */
  RECOVERING,
  /**
   * The replica is not in the view. It is either a joining replica that is catching up, or an
   * observer. An observer always keeps this role.
   */
  CATCHING_UP,
  /**
   * The replica is a hot standby. It is in the view, and it applies and answers operations, but it
   * does not order them.
   */
  HOT,
  /** The replica is the primary. It is in the view, and it orders the operations. */
  PRIMARY
}
