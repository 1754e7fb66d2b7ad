package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.service.Operation;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reusable operation that the exchange passes to the book. The book reads only the bytes and the
 * session id, so the other numbers are 0.
 */
final class BookOperation implements Operation {
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private long sender;
  private int length;

  BookOperation of(long senderId, int bytes) {
    sender = senderId;
    length = bytes;
    return this;
  }

  /**
   * Returns the sender's id, which outlasts its sessions. If the book saw another session change an
   * order, it would report the change twice: in the answer, and in the owner's outputs.
   */
  @Override
  public long sessionId() {
    return sender;
  }

  @Override
  public MutableDirectBuffer buffer() {
    return buffer;
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  public long sequence() {
    return 0;
  }

  @Override
  public long timestampNs() {
    return 0;
  }

  @Override
  public long clientSequence() {
    return 0;
  }

  @Override
  public boolean possibleRepeat() {
    return false;
  }
}
