package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Operation;
import java.nio.ByteOrder;

/**
 * The session through which a stream of another component comes in (O9). Its id follows from the
 * stream's name, so every node gives it the same one, and it never ends: its last client sequence
 * is the last output that was taken. Behind the bytes of each operation stands the output's epoch,
 * by which it is seen whether history is another since.
 */
public final class LinkSession {
  /** What stands behind the bytes of an output, in bytes. */
  public static final int EPOCH_LENGTH = Long.BYTES;

  /** From here on ids are those of clients in a node's process. */
  public static final long END_OF_IDS = Long.MIN_VALUE + (1L << Integer.SIZE);

  private LinkSession() {}

  /** The session of a component's stream, such as {@code matching.trades}. */
  public static long idOf(String source) {
    return Long.MIN_VALUE + Integer.toUnsignedLong(source.hashCode());
  }

  public static boolean isLink(long sessionId) {
    return sessionId < END_OF_IDS;
  }

  /**
   * How long an operation is for the service: its record's payload without what only links need.
   */
  public static int operationLength(long sessionId, int payloadLength) {
    return isLink(sessionId) ? payloadLength - EPOCH_LENGTH : payloadLength;
  }

  /** Epoch of the output that an operation of a link was. */
  static long epochOf(Operation operation) {
    return operation
        .buffer()
        .getLong(operation.offset() + operation.length(), ByteOrder.LITTLE_ENDIAN);
  }
}
