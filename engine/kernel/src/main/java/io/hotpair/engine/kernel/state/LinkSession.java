package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.sbe.NameAction;
import java.nio.ByteOrder;

/**
 * Helpers for the session through which a link delivers another component's outputs as operations
 * (O9).
 *
 * <p>The session id is derived from the name of the source stream, so the id is the same on every
 * node. The session never closes, and its last client sequence is the number of the last output
 * applied. Each operation consists of the output's bytes followed by the output's epoch. The epoch
 * reveals whether the source's history has changed.
 */
public final class LinkSession {
  /** The length in bytes of the epoch field that a link appends to each output. */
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

  /**
   * Returns the payload of the SESSION_NAME record that binds a link to its source's cluster.
   * Epochs cannot reveal a re-created source, because they count from 1 again.
   */
  public static NameRequest binding(long clusterId) {
    return new NameRequest(NameAction.OPEN, "source", 0, clusterId, 0);
  }

  /** Returns whether a link's binding is permanent, because the link has delivered outputs. */
  public static boolean isBindingFinal(long clusterId, long lastNumber) {
    return clusterId != 0 && lastNumber > 0;
  }

  /** Returns the epoch that a snapshot stores at the end of a link's channel. */
  public static long storedEpoch(String channel) {
    return Long.parseLong(
        channel.substring(channel.lastIndexOf(StateSnapshotWriter.LINK_EPOCH) + 1));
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

  /** Returns the epoch of the output that a link has delivered as the given operation. */
  public static long epochOf(Operation operation) {
    return operation
        .buffer()
        .getLong(operation.offset() + operation.length(), ByteOrder.LITTLE_ENDIAN);
  }
}
