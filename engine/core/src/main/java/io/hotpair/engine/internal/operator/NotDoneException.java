package io.hotpair.engine.internal.operator;

/**
 * Thrown when an operator's request was not carried out. The message gives the reason and is meant
 * for the operator.
 */
public final class NotDoneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotDoneException(String message) {
    super(message);
  }

  NotDoneException(String message, Throwable cause) {
    super(message, cause);
  }
}
