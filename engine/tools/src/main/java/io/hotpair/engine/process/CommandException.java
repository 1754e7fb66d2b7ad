package io.hotpair.engine.process;

/** A command cannot do what was asked. The message names the thing and what to do. */
public class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** With a message that names the thing and what to do, on one line. */
  public CommandException(String message) {
    super(message);
  }

  public CommandException(String message, Throwable cause) {
    super(message, cause);
  }
}
