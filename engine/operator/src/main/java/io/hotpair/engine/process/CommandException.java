package io.hotpair.engine.process;

/** Thrown when a command fails. The message states the problem and the remedy. */
public class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private String trace = "";

  /** Creates an exception with a one-line message that states the problem and the remedy. */
  public CommandException(String message) {
    super(message);
  }

  public CommandException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Adds the indented stack trace of the user's code in another process. */
  public CommandException withTrace(String text) {
    trace = text;
    return this;
  }

  /** Returns the text of {@link #withTrace}, or an empty string. */
  public String trace() {
    return trace;
  }
}
