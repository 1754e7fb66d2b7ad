package io.hotpair.engine.simulation;

import java.util.Locale;

/** What a simulation run does to the cluster. Every kind ends with all faults repaired. */
public enum RunKind {
  /** Random faults come and go for up to a second. */
  TRANSIENT,

  /** After random faults, only a core is repaired, and the core must keep committing (L1). */
  PERMANENT,

  /** Hundreds of restarts, failovers, takeovers and sessions, with size limits checked (L3). */
  LONG_LIFE;

  /** The name that {@code hotpair simulate} accepts and prints. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
