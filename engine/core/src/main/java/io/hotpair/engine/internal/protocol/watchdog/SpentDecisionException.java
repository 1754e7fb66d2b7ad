package io.hotpair.engine.internal.protocol.watchdog;

/** An operator's decision counts no longer, or nothing waits for it: nothing was done (I5). */
public final class SpentDecisionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message says why, and how to decide it again if that is meant. */
  public SpentDecisionException(String message) {
    super(message);
  }
}
