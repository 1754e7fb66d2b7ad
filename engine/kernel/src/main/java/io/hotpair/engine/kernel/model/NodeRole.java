package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.replica.ReplicaRole;

/** A process's role, which follows from its installed view. */
public enum NodeRole {
  /** This incarnation has not received its role yet. */
  RECOVERING(ReplicaRole.RECOVERING),
  /** A joining replica, which is catching up and is not in the view. */
  CATCHING_UP(ReplicaRole.CATCHING_UP),
  /**
   * A hot standby, which is in the view. It applies records and sends answers, but does not
   * sequence.
   */
  HOT(ReplicaRole.HOT),
  /** The primary, which is in the view and sequences operations. */
  PRIMARY(ReplicaRole.PRIMARY),
  /**
   * An observer, which is never in the view. It tracks the view, applies committed records and
   * answers queries.
   */
  OBSERVER(ReplicaRole.CATCHING_UP),
  /** A node of the inactive site, which follows like an observer until a switch (X1, X3). */
  INACTIVE(ReplicaRole.CATCHING_UP);

  private final ReplicaRole told;

  NodeRole(ReplicaRole told) {
    this.told = told;
  }

  /**
   * Returns the public role that applications see. An observer is reported as {@code CATCHING_UP},
   * because a new {@link ReplicaRole} constant would break applications that switch over all its
   * values.
   */
  public ReplicaRole told() {
    return told;
  }

  /**
   * Returns the role for heartbeats, events and counters. Their released form shows an inactive
   * node as {@code CATCHING_UP}.
   */
  public NodeRole reported() {
    return this == INACTIVE ? CATCHING_UP : this;
  }

  /** Returns whether the process follows the cluster, and does not seek to join its view. */
  public boolean isBystander() {
    return this == OBSERVER || this == INACTIVE;
  }
}
