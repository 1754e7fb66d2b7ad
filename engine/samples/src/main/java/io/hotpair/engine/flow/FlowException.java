package io.hotpair.engine.flow;

/**
 * Thrown when an order file cannot be used. The message can be shown to the user unchanged. It
 * names the file, the location and the remedy. The location is a line number for CSV, and an offset
 * in the uncompressed content for ITCH.
 */
public final class FlowException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with a message for the user. */
  public FlowException(String message) {
    super(message);
  }

  /** Creates an exception with a message for the user and the underlying cause. */
  public FlowException(String message, Throwable cause) {
    super(message, cause);
  }
}
