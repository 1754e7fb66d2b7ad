package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Operation;
import java.nio.ByteOrder;

/**
 * Helpers for the session through which a link delivers another component's outputs (O9).
 *
 * <p>The session id is derived from the stream's name, so it is the same on every node. The session
 * never closes, and its last client sequence is the number of the last output applied. Each
 * operation's bytes are followed by the output's epoch, which reveals whether the source's history
 * has changed.
 */
public final class LinkSession {
  /** The length in bytes of the epoch that follows each output. */
  public static final int EPOCH_LENGTH = Long.BYTES;

  /**
   * Link sessions have ids below this value. Negative ids from this value on belong to in-process
   * clients.
   */
  public static final long END_OF_IDS = Long.MIN_VALUE + (1L << Integer.SIZE);

  private LinkSession() {}

  /** Returns the session id for a component's stream, such as {@code matching.trades}. */
  public static long idOf(String source) {
    return Long.MIN_VALUE + Integer.toUnsignedLong(source.hashCode());
  }

  public static boolean isLink(long sessionId) {
    return sessionId < END_OF_IDS;
  }

  /**
   * Returns an operation's length as the service sees it, which excludes the epoch that a link
   * appends.
   */
  public static int operationLength(long sessionId, int payloadLength) {
    return isLink(sessionId) ? payloadLength - EPOCH_LENGTH : payloadLength;
  }

  /** Returns the epoch of the output from which a link's operation was made. */
  static long epochOf(Operation operation) {
    return operation
        .buffer()
        .getLong(operation.offset() + operation.length(), ByteOrder.LITTLE_ENDIAN);
  }
}
