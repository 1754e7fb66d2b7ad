package io.hotpair.gateway;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.QueryPosition;
import io.hotpair.gateway.access.FeedSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The packets from the gateway to one client, in a bounded buffer. Messages allocate only while the
 * buffer grows. Not thread-safe.
 */
final class Downstream {
  static final byte OK = 'K';
  static final byte UNAVAILABLE = 'G';
  static final byte SKIPPED = 'S';
  static final byte TOO_LONG = 'L';
  static final byte REFUSED = 'R';

  /** A query's answer begins with the query's id, a status and a position. */
  private static final int QUERY_PREFIX_LENGTH = Long.BYTES + 1 + HistoryToken.LENGTH + Long.BYTES;

  private static final int CAPACITY = 2 * Soup.MAX_PACKET_LENGTH;

  /**
   * Refuses a message for now. Hotpair's clients repeat a listener call that throws, and receive
   * nothing more until the call succeeds.
   */
  static final class NoRoomException extends RuntimeException {
    NoRoomException() {
      super(null, null, false, false);
    }
  }

  private final WritableByteChannel channel;
  private final boolean isExclusive;

  /** A message begins with a status and a token. After an exclusive login, a checksum follows. */
  private final int prefixLength;

  private ByteBuffer bytes = PacketBuffers.allocate();

  /** The number of the next message, or 0 until the login is accepted. */
  private long next;

  private long first;
  private long written;
  private boolean isBlocked;
  private @Nullable Ending ending;
  private @Nullable Ending failure;

  Downstream(WritableByteChannel channel, boolean isExclusive) {
    this.channel = channel;
    this.isExclusive = isExclusive;
    prefixLength = 1 + HistoryToken.LENGTH + (isExclusive ? Long.BYTES : 0);
  }

  /** Accepts a subscriber's login. */
  void accept(long token, long firstNumber) {
    accept(token, firstNumber, 0);
  }

  void accept(long token, long firstNumber, long nextOperation) {
    String numbers = number(firstNumber) + (isExclusive ? number(nextOperation) : "");
    append(Soup.packet(Soup.LOGIN_ACCEPTED, HistoryToken.text(token) + numbers));
    first = firstNumber;
    next = firstNumber;
  }

  private static String number(long value) {
    return String.format(Locale.ROOT, "%20d", value);
  }

  /** Asks a client to confirm its exclusive login. */
  void challenge() {
    if (ending == null) {
      putHeader(Soup.LOGIN_CHALLENGE, 0);
    }
  }

  /** Sends an output. */
  void send(long token, DirectBuffer content, int offset, int length) {
    send(token, HotpairClient.NO_CHECKSUM, content, offset, length);
  }

  /** Sends a message with content, or its number alone if the content does not fit a packet. */
  void send(long token, long checksum, DirectBuffer content, int offset, int length) {
    if (prefixLength + length > Soup.MAX_PAYLOAD_LENGTH) {
      sendError(TOO_LONG, token, checksum);
    } else if (begin(OK, token, checksum, length)) {
      put(content, offset, length);
    }
  }

  /**
   * Sends the response to a query, which has no sequence number. Throws {@link NoRoomException}.
   */
  void sendQueryAnswer(
      long id,
      byte status,
      @Nullable QueryPosition last,
      DirectBuffer content,
      int offset,
      int length) {
    if (QUERY_PREFIX_LENGTH + length > Soup.MAX_PAYLOAD_LENGTH) {
      sendQueryAnswer(id, TOO_LONG, null, content, offset, 0);
    } else if (beginPacket(Soup.QUERY_ANSWER, QUERY_PREFIX_LENGTH + length)) {
      bytes.putLong(id).put(status);
      putToken(
          last == null ? 0 : HistoryToken.ofOutput(last.lineage(), last.number(), last.epoch()));
      bytes.putLong(last == null ? 0 : last.number() + 1);
      put(content, offset, length);
    }
  }

  /** Like {@link #sendQueryAnswer}, with a feed's session in the place of the token. */
  void sendFeedAnswer(long id, FeedSession session, long next, DirectBuffer content) {
    int length = content.capacity();
    if (QUERY_PREFIX_LENGTH + length > Soup.MAX_PAYLOAD_LENGTH) {
      sendQueryAnswer(id, TOO_LONG, null, content, 0, 0);
    } else if (beginPacket(Soup.QUERY_ANSWER, QUERY_PREFIX_LENGTH + length)) {
      session.putInto(bytes.putLong(id).put(OK));
      bytes.putLong(next);
      put(content, 0, length);
    }
  }

  private void put(DirectBuffer content, int offset, int length) {
    content.getBytes(offset, bytes.array(), bytes.position(), length);
    bytes.position(bytes.position() + length);
  }

  private void putToken(long token) {
    HistoryToken.put(token, bytes.array(), bytes.position());
    bytes.position(bytes.position() + HistoryToken.LENGTH);
  }

  void sendError(byte status, long token, long checksum) {
    begin(status, token, checksum, 0);
  }

  /** Returns false if the connection has ended. Throws {@link NoRoomException}. */
  private boolean begin(byte status, long token, long checksum, int length) {
    if (!beginPacket(Soup.SEQUENCED_DATA, prefixLength + length)) {
      return false;
    }
    bytes.put(status);
    putToken(token);
    if (isExclusive) {
      bytes.putLong(checksum);
    }
    next++;
    return true;
  }

  private boolean beginPacket(byte type, int payloadLength) {
    int needed = Soup.HEADER_LENGTH + payloadLength;
    if (bytes.position() + needed > CAPACITY) {
      flush();
    }
    if (ending != null) {
      return false;
    }
    if (bytes.position() + needed > CAPACITY) {
      throw new NoRoomException();
    }
    putHeader(type, payloadLength);
    return true;
  }

  private void putHeader(byte type, int payloadLength) {
    reserve(Soup.HEADER_LENGTH + payloadLength);
    bytes.putShort((short) (1 + payloadLength)).put(type);
  }

  private void append(byte[] packets) {
    reserve(packets.length);
    bytes.put(packets);
  }

  private void reserve(int length) {
    if (bytes.remaining() < length) {
      bytes = PacketBuffers.grow(bytes, length, CAPACITY + Ending.MAX_LENGTH);
    }
  }

  /** Sends a heartbeat, unless other bytes are waiting. */
  void heartbeat() {
    if (isEmpty() && ending == null) {
      putHeader(Soup.SERVER_HEARTBEAT, 0);
    }
  }

  /** Appends the last packets. Only the first call has an effect. */
  void end(Ending why) {
    if (ending == null) {
      ending = why;
      append(why.packets(isAccepted()));
    }
  }

  /** Writes what the socket accepts. After an error, everything is discarded. */
  void flush() {
    if (isEmpty() || isBlocked) {
      return;
    }
    try {
      if (failure == null) {
        written += channel.write(bytes.flip());
        isBlocked = bytes.hasRemaining();
        bytes.compact();
        return;
      }
    } catch (IOException e) {
      failure = new Ending(Ending.Code.DISCONNECTED, String.valueOf(e.getMessage()));
      if (!isAccepted() && ending == null) {
        ending = failure;
      }
    }
    bytes.clear();
  }

  /**
   * Returns why nothing can be written any more, or null. After the login, that does not end the
   * connection at once, because the client's last operations may still wait to be submitted.
   */
  @Nullable Ending failure() {
    return failure;
  }

  /** Returns whether the socket is full, until {@link #onWritable} is called. */
  boolean isBlocked() {
    return isBlocked;
  }

  void onWritable() {
    isBlocked = false;
  }

  boolean isEmpty() {
    return bytes.position() == 0;
  }

  boolean isAccepted() {
    return next > 0;
  }

  long next() {
    return next;
  }

  long messages() {
    return next - first;
  }

  /** Returns the number of bytes that the socket has accepted. */
  long written() {
    return written;
  }

  @Nullable Ending ending() {
    return ending;
  }
}
