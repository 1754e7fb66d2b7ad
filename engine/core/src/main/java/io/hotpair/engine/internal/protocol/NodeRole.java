package io.hotpair.engine.internal.protocol;

import io.hotpair.engine.protocol.replica.ReplicaRole;

/** A process's place, as it follows from the view that it has adopted. */
public enum NodeRole {
  /** Not told its role in this incarnation yet. */
  RECOVERING(ReplicaRole.RECOVERING),
  /** Not in the view: being brought level. */
  CATCHING_UP(ReplicaRole.CATCHING_UP),
  /** In the view: applies and answers, does not sequence. */
  HOT(ReplicaRole.HOT),
  /** In the view: sequences. */
  PRIMARY(ReplicaRole.PRIMARY),
  /** Never in the view: follows it, applies what is committed, and answers questions. */
  OBSERVER(ReplicaRole.CATCHING_UP);

  private final ReplicaRole told;

  NodeRole(ReplicaRole told) {
    this.told = told;
  }

  /**
   * What embedding programs know it as: some go through all roles that there are, so none is added.
   */
  public ReplicaRole told() {
    return told;
  }
}
