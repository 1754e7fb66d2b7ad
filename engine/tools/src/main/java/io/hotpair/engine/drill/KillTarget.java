package io.hotpair.engine.drill;

/** What a drill kills. */
public enum KillTarget {
  /** The node that sequences at that moment. */
  PRIMARY,
  /** Another node. */
  HOT,
  /** The primary, then whoever has succeeded it, and so on until no node is left. */
  SUCCESSION,
  /** A host of a system: all that runs on it, at once. */
  HOST,
  /** One that only watches, which the drill adds to the pair. */
  OBSERVER,
  /** The watchdog that decides. */
  WATCHDOG,
  /** The same with its register, and once another one decides the primary. */
  WATCHDOG_PRIMARY,
  /** None. */
  NONE;

  /** As it is said on the command line. */
  @Override
  public String toString() {
    return name().replace('_', ',');
  }

  /** Whether there is one to kill in a system, or else in a pair. */
  public boolean isIn(boolean isSystem) {
    return switch (this) {
      case PRIMARY, HOT, SUCCESSION, OBSERVER -> !isSystem;
      case HOST -> isSystem;
      case WATCHDOG, WATCHDOG_PRIMARY, NONE -> true;
    };
  }

  /** Whether several die, one after the other, before the first comes back. */
  public boolean isInTurn() {
    return this == SUCCESSION || this == WATCHDOG_PRIMARY;
  }
}
