package io.hotpair.gateway;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits a connection's bytes into packets. It allocates only while its buffer grows. Not
 * thread-safe.
 */
final class PacketReader {
  /** Receives the operations and the queries. */
  interface OperationHandler {
    /** Returns false if the operation must be offered again later. */
    boolean offer(long number, DirectBuffer buffer, int offset, int length) throws RefusedException;

    /** Returns false if the query, which fills its buffer, must be offered again later. */
    boolean query(long id, QueryKind kind, DirectBuffer query) throws RefusedException;

    /** Handles a Login Confirmation. Returns false if the client was not asked for one. */
    default boolean onConfirmation() {
      return false;
    }
  }

  private ByteBuffer bytes = PacketBuffers.allocate();
  private final UnsafeBuffer view = new UnsafeBuffer(bytes);
  private final UnsafeBuffer query = new UnsafeBuffer(0, 0);

  /** The index of the first packet that was not taken. */
  private int start;

  /** Returns the number of bytes read, or -1 at the end of the stream. */
  int read(ReadableByteChannel channel) throws IOException {
    if (start > 0) {
      bytes.limit(bytes.position()).position(start).compact();
      start = 0;
    }
    int count = bytes.hasRemaining() ? channel.read(bytes) : 0;
    if (!bytes.hasRemaining() && bytes.capacity() < Soup.MAX_PACKET_LENGTH) {
      bytes = PacketBuffers.grow(bytes, 1, Soup.MAX_PACKET_LENGTH);
      view.wrap(bytes);
      count += Math.max(0, read(channel)); // the next call finds the end of the stream again
    }
    return count;
  }

  /** Like {@link #read}, but keeps nothing. */
  int discard(ReadableByteChannel channel) throws IOException {
    start = 0;
    bytes.clear();
    int count = read(channel);
    bytes.clear();
    return count;
  }

  boolean isFull() {
    return !bytes.hasRemaining();
  }

  boolean hasPacket() {
    int available = bytes.position() - start;
    return available >= Short.BYTES && available >= Short.BYTES + bytes.getChar(start);
  }

  /**
   * Handles the first packet. Returns false if the packet must wait.
   *
   * @throws RefusedException if the packet is invalid, or is a logout.
   */
  boolean handle(OperationHandler handler) throws RefusedException {
    int length = bytes.getChar(start) - 1;
    byte type = length < 0 ? 0 : bytes.get(start + Short.BYTES);
    if (type == Soup.CLIENT_HEARTBEAT || type == Soup.DEBUG) {
      return true;
    }
    if (type == Soup.LOGIN_CONFIRMATION && handler.onConfirmation()) {
      return true;
    }
    if (type == Soup.LOGOUT_REQUEST) {
      throw new RefusedException(Ending.Code.LOGOUT, "The client has logged out.");
    }
    if (type == Soup.QUERY) {
      return handleQuery(handler, length);
    }
    if (type != Soup.UNSEQUENCED_DATA || length < Long.BYTES) {
      throw new RefusedException(
          Ending.Code.PROTOCOL_ERROR,
          "After the login, send only the packets R, O, +, I and U. U begins with a number of 8 bytes.");
    }
    int payload = start + Soup.HEADER_LENGTH;
    return handler.offer(bytes.getLong(payload), view, payload + Long.BYTES, length - Long.BYTES);
  }

  private boolean handleQuery(OperationHandler handler, int length) throws RefusedException {
    int payload = start + Soup.HEADER_LENGTH;
    QueryKind kind = length > Long.BYTES ? QueryKind.of(bytes.get(payload + Long.BYTES)) : null;
    if (kind == null) {
      throw new RefusedException(
          Ending.Code.PROTOCOL_ERROR,
          "The packet I begins with an id of 8 bytes, and the letter O, L or P.");
    }
    query.wrap(view, payload + Long.BYTES + 1, length - Long.BYTES - 1);
    return handler.query(bytes.getLong(payload), kind, query);
  }

  /** Returns whether the first packet, which has been handled, is a query. */
  boolean isQuery() {
    return bytes.get(start + Short.BYTES) == Soup.QUERY;
  }

  void take() {
    start += Short.BYTES + bytes.getChar(start);
  }
}
