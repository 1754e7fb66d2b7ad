package io.hotpair.engine.process;

/** Thrown when a command fails. The message states the problem and the remedy. */
public class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line message that states the problem and the remedy. */
  public CommandException(String message) {
    super(message);
  }

  public CommandException(String message, Throwable cause) {
    super(message, cause);
  }
}
