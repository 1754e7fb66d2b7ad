package io.hotpair.engine.client;

/**
 * Signals that an operation was applied, but its response is unavailable. The response was too long
 * or is no longer cached, or the client was fenced before the response arrived. Do not submit the
 * operation again.
 */
public final class ResponseUnavailableException extends RequestException {
  private static final long serialVersionUID = 1;

  private final long clientSequence;

  ResponseUnavailableException(long clientSequence, String detail) {
    super(
        "Operation " + clientSequence + " was applied, but its response is unavailable: " + detail,
        null);
    this.clientSequence = clientSequence;
  }

  /** Returns the operation's number in its session. */
  public long clientSequence() {
    return clientSequence;
  }
}
