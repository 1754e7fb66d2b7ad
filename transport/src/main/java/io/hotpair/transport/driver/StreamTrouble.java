package io.hotpair.transport.driver;

import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import io.hotpair.transport.channel.HostNames;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Reports a failure that affects only one stream, such as a lack of counters or file descriptors.
 * The other streams keep working.
 */
public final class StreamTrouble extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;

  StreamTrouble(Exception cause) {
    super(cause.getMessage());
    text = "a stream has failed: " + cause;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }

  /**
   * Forwards an error from the driver or the Aeron client. An exception from outside Aeron affects
   * only one stream, and is reported as such. JVM errors, such as running out of memory, affect the
   * whole process and are forwarded unchanged.
   */
  static void report(ErrorHandler handler, Throwable error) {
    boolean isOfStream =
        error instanceof Exception cause
            && !(cause instanceof AeronException)
            && !(cause instanceof AgentTerminationException);
    if (isOfStream) {
      handler.onError(new StreamTrouble((Exception) error));
    } else if (!HostNames.isRepetition(error)) {
      handler.onError(error);
    }
  }
}
