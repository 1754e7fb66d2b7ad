package io.hotpair.engine.lab.simulator.plan;

import java.util.Locale;

/** What a simulation run does to the cluster. Every kind ends with all faults repaired. */
public enum RunKind {
  /** Random faults come and go for up to a second. */
  TRANSIENT,

  /**
   * After a phase of random faults, only one watchdog, one member and one client are repaired.
   * These processes must keep committing (L1).
   */
  PERMANENT,

  /**
   * The cluster goes through hundreds of restarts, failovers, takeovers and sessions. The run
   * checks that no table or file outgrows its limit (L3).
   */
  LONG_LIFE,

  /**
   * Hosts are lost, and an operator runs {@code promote} or {@code accept}. The abandoned processes
   * then return. The run may lose only what the operator's plan has announced (R1).
   */
  RECOVERY,
  /**
   * Two clusters run side by side, joined by a link or by a cycle of links. Both have the faults of
   * one of the other kinds (K1 to K3).
   */
  SYSTEM,

  /** The faults of a transient run hit two sites, while an operator switches between them (X1). */
  SITE_SWITCH,

  /**
   * A site is lost, often during a switch. An operator promotes the other, and the first returns
   * (X2).
   */
  SITE_LOSS;

  /** Returns whether the cluster has a second site, with two more nodes and one more watchdog. */
  public boolean hasSites() {
    return this == SITE_SWITCH || this == SITE_LOSS;
  }

  /** Returns whether an operator gives up committed records. */
  public boolean isLossy() {
    return this == RECOVERY || this == SITE_LOSS;
  }

  /** The name that {@code hotpair simulate} accepts and prints. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
