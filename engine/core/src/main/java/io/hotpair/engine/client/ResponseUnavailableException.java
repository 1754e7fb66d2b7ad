package io.hotpair.engine.client;

import org.jspecify.annotations.NullMarked;

/**
 * The operation was applied, but its response is not available: it was too long, it is no longer
 * cached, or the client was fenced before it arrived. Do not submit the operation again.
 */
@NullMarked
public final class ResponseUnavailableException extends RequestException {
  private static final long serialVersionUID = 1;

  private final long clientSequence;

  ResponseUnavailableException(long clientSequence, String detail) {
    super(
        "Operation " + clientSequence + " was applied, but its response is unavailable: " + detail,
        null);
    this.clientSequence = clientSequence;
  }

  /**
   * The operation's number in its session.
   *
   * @return its client sequence.
   */
  public long clientSequence() {
    return clientSequence;
  }
}
