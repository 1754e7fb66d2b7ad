package io.hotpair.engine.kernel.watchdog.ports;

/** The register cannot be opened, read or written. The message names the file and the remedy. */
public class RegisterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RegisterException(String message) {
    super(message);
  }

  public RegisterException(String message, Throwable cause) {
    super(message, cause);
  }
}
