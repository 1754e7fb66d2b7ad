package io.hotpair.transport;

/**
 * Thrown when a transport operation fails. The message names the channel or setting, and gives the
 * remedy.
 */
public final class TransportException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message names the channel or setting, and gives the remedy.
   */
  public TransportException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause.
   *
   * @param message names the channel or setting, and gives the remedy.
   */
  public TransportException(String message, Throwable cause) {
    super(message, cause);
  }
}
