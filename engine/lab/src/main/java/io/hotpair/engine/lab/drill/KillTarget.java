package io.hotpair.engine.lab.drill;

/** What a drill kills. */
public enum KillTarget {
  /** The current primary. */
  PRIMARY,
  /** A hot standby. */
  HOT,
  /** The primary, and then each newly promoted primary, until no node is left. */
  SUCCESSION,
  /** All processes on one host of a system, at the same time. */
  HOST,
  /** An observer, which the drill adds to the cluster. */
  OBSERVER,
  /** The active watchdog. */
  WATCHDOG,
  /**
   * The active watchdog, which also loses its register. After another watchdog has become active,
   * the primary is killed too.
   */
  WATCHDOG_PRIMARY,
  /** No process is killed. */
  NONE;

  /** Returns the name used on the command line. */
  @Override
  public String toString() {
    return name().replace('_', ',');
  }

  /**
   * Returns whether this target can be used in the given kind of drill.
   *
   * @param isSystem true for a drill of a system, or false for a drill of a single cluster
   */
  public boolean isIn(boolean isSystem) {
    return switch (this) {
      case PRIMARY, HOT, SUCCESSION, OBSERVER -> !isSystem;
      case HOST -> isSystem;
      case WATCHDOG, WATCHDOG_PRIMARY, NONE -> true;
    };
  }

  /**
   * Returns whether several processes are killed in sequence before the first of them is restarted.
   */
  public boolean isInTurn() {
    return this == SUCCESSION || this == WATCHDOG_PRIMARY;
  }
}
