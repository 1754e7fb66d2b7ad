package io.hotpair.engine.flow;

import io.hotpair.engine.service.Sender;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/** A stream of encoded operations. Not thread-safe. */
public interface OperationSource extends AutoCloseable {
  /** The value that {@link #next} returns when there are no more operations. */
  int END = -1;

  /** The maximum length in bytes of an operation from the sources for Hotpair's sample services. */
  int MAX_OPERATION_LENGTH = 256;

  /**
   * Writes the next operation into a buffer.
   *
   * @param into the destination, which must have room for {@link #longest} bytes at {@code offset}
   * @return the operation's length in bytes, which is at least 1, or {@link #END}
   * @throws FlowException if the underlying file is invalid or cannot be read
   */
  int next(MutableDirectBuffer into, int offset);

  /** Returns the sender of the operation that {@link #next} has just written. */
  default Sender sender() {
    return Sender.ANONYMOUS;
  }

  /**
   * Returns all senders in the order of their first operations, or nothing if all are {@link
   * Sender#ANONYMOUS}.
   */
  default List<Sender> senders() {
    return List.of();
  }

  /** Returns the queries that precede the operation that {@link #next} has just written. */
  default List<Query> queries() {
    return List.of();
  }

  /** Returns whether an operation must wait for the answers to other senders' operations. */
  default boolean isOrderStrict() {
    return false;
  }

  /** Returns the maximum length of this source's operations, in bytes. */
  default int longest() {
    return MAX_OPERATION_LENGTH;
  }

  /**
   * Returns the number of events read so far that produced no operation, such as hidden trades. A
   * generator always returns 0.
   */
  default long skipped() {
    return 0;
  }

  /**
   * Returns the number of operations so far whose outcome differs from the recorded market. For
   * example, a recorded trade outside price-time priority becomes a reduction of the resting order.
   * An order may also encounter a match or a halt that it did not encounter in the market. A
   * generator always returns 0.
   */
  default long altered() {
    return 0;
  }

  /** Closes the underlying file, if there is one. */
  @Override
  default void close() {}
}
