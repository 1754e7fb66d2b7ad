package io.hotpair.engine.kernel.watchdog.status;

/** An operator's decision no longer applies, or is not needed. Nothing was changed (I5). */
public final class SpentDecisionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message gives the reason, and the command to use instead if there is one. */
  public SpentDecisionException(String message) {
    super(message);
  }
}
