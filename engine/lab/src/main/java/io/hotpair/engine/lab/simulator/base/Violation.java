package io.hotpair.engine.lab.simulator.base;

/** Thrown when an invariant is violated. It ends the simulation run. */
public final class Violation extends RuntimeException {
  /** The invariant that limits the sizes of frames, tables and files (L3). */
  public static final String UNBOUNDED = "everything-is-bounded";

  private static final long serialVersionUID = 1L;

  private final String invariant;
  private String details = "";

  public Violation(String invariant, String message) {
    super(invariant + ": " + message);
    this.invariant = invariant;
  }

  public Violation(String invariant, String message, Throwable cause) {
    super(invariant + ": " + message, cause);
    this.invariant = invariant;
  }

  /** Returns the short name of the invariant. */
  public String invariant() {
    return invariant;
  }

  /** Adds lines that follow the message. Each begins with a line break. */
  public Violation withDetails(String lines) {
    details = lines;
    return this;
  }

  public String details() {
    return details;
  }
}
