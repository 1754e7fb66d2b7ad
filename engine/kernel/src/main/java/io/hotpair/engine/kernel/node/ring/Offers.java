package io.hotpair.engine.kernel.node.ring;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Consecutive operations of one session, as their client has sent them. The accessors refer to the
 * first one that is left. Each later one follows its predecessor, after its length in two bytes. An
 * instance is reused, and does not own the bytes. Not thread-safe.
 */
public final class Offers {
  private long sessionId;
  private long clientSequence;
  private int count;
  private DirectBuffer buffer;
  private int offset;
  private int length;
  private int end;

  /** Wraps one operation of any length. */
  public Offers wrapOne(
      long session, long number, DirectBuffer bytes, int at, int operationLength) {
    return wrap(session, number, 1, bytes, at, operationLength, at + operationLength);
  }

  /** Wraps the valid entries of a batch, which all begin with their length. */
  public Offers wrapBatch(
      long session, long first, int entries, DirectBuffer bytes, int at, int batchLength) {
    return wrap(
        session, first, entries, bytes, at + Short.BYTES, lengthAt(bytes, at), at + batchLength);
  }

  /** Wraps operations of which the first is at {@code at}, and the last ends at {@code endAt}. */
  public Offers wrap(
      long session,
      long first,
      int operations,
      DirectBuffer bytes,
      int at,
      int firstLength,
      int endAt) {
    sessionId = session;
    clientSequence = first;
    count = operations;
    buffer = bytes;
    offset = at;
    length = firstLength;
    end = endAt;
    return this;
  }

  Offers wrap(Offers other) {
    return wrap(
        other.sessionId,
        other.clientSequence,
        other.count,
        other.buffer,
        other.offset,
        other.length,
        other.end);
  }

  private static int lengthAt(DirectBuffer bytes, int index) {
    return Short.toUnsignedInt(bytes.getShort(index, ByteOrder.LITTLE_ENDIAN));
  }

  /** Passes the first operation. */
  public void next() {
    clientSequence++;
    if (--count > 0) {
      offset += length + Short.BYTES;
      length = lengthAt(buffer, offset - Short.BYTES);
    }
  }

  /** Returns whether an operation is left whose client sequence is at most the given one. */
  public boolean beginBy(long last) {
    return count > 0 && clientSequence <= last;
  }

  /** Passes the operations up to a client sequence. */
  public void skipThrough(long last) {
    if (clientSequence > 0 && last - clientSequence >= count - 1) {
      skipAll();
    }
    while (beginBy(last)) {
      next();
    }
  }

  public void skipAll() {
    clientSequence += count;
    count = 0;
  }

  /** Leaves out the operations after the first {@code most}. */
  public void limit(int most) {
    count = Math.min(count, most);
  }

  public boolean isEmpty() {
    return count == 0;
  }

  public int count() {
    return count;
  }

  public long sessionId() {
    return sessionId;
  }

  public long clientSequence() {
    return clientSequence;
  }

  public DirectBuffer buffer() {
    return buffer;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  /** Returns the number of bytes from {@link #offset} to the end of the client's message. */
  public int totalLength() {
    return end - offset;
  }
}
