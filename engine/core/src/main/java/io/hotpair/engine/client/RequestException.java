package io.hotpair.engine.client;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a request to an {@link AsyncClient} ended without a response. The subclass shows
 * whether the request was applied.
 *
 * <p>These exceptions have no stack trace, because it would only show the client's own thread.
 */
public abstract sealed class RequestException extends RuntimeException
    permits NotAppliedException, OutcomeUnknownException, ResponseUnavailableException {
  private static final long serialVersionUID = 1;

  RequestException(String message, @Nullable Throwable cause) {
    super(message, cause, true, false);
  }
}
