package io.hotpair.engine.drill;

/** What a drill kills. */
public enum KillTarget {
  /** The current primary. */
  PRIMARY,
  /** A hot standby. */
  HOT,
  /** The primary, then each new primary, until no node is left. */
  SUCCESSION,
  /** All processes on one host of a system, at the same time. */
  HOST,
  /** An observer, which the drill adds to the cluster. */
  OBSERVER,
  /** The active watchdog. */
  WATCHDOG,
  /** The active watchdog and its register, then the primary once another watchdog is active. */
  WATCHDOG_PRIMARY,
  /** No process is killed. */
  NONE;

  /** Returns the name used on the command line. */
  @Override
  public String toString() {
    return name().replace('_', ',');
  }

  /**
   * Returns whether this target is valid for a system, or for a single cluster if {@code isSystem}
   * is false.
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
