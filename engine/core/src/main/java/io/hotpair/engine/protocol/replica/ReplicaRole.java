package io.hotpair.engine.protocol.replica;

/** A replica's place, as it follows from the view that it has adopted. */
public enum ReplicaRole {
  /** Has no role: the watchdog has not assigned one yet, or the replica has failed or is closed. */
  RECOVERING,
  /** Not in the view: being brought level, or an observer, which is never more. */
  CATCHING_UP,
  /** In the view: applies and answers, does not sequence. */
  HOT,
  /** In the view: sequences. */
  PRIMARY
}
