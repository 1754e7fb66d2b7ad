package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.sbe.Side;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.HexFormat;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A flyweight for the current message of an ITCH 5.0 file. It allocates only to report an error.
 */
final class ItchMessage {
  private static final int LENGTH_LENGTH = 2;
  private static final int STOCK_LOCATE = 1;
  private static final String DAMAGED = "the file is damaged; copy it again";
  private static final String NOT_ITCH =
      "this is not an ITCH 5.0 file, or it is damaged from here on";

  private final FlowInput input;
  private final int prefixLength;
  private final byte[] bytes = new byte[ItchLengths.MAX_LENGTH];
  private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);

  /** The offset of the message, with any length prefix, in the uncompressed content. */
  private long messageOffset;

  ItchMessage(FlowInput input, boolean hasPrefixes) {
    prefixLength = hasPrefixes ? LENGTH_LENGTH : 0;
    this.input = input;
  }

  /** Reads the next message. Returns false at the end of the file. */
  boolean read() throws IOException {
    messageOffset = input.offset();
    final int first = input.read();
    if (first == FlowInput.END) {
      return false;
    }
    if (prefixLength > 0) {
      return readPrefixed(first);
    }
    if (ItchLengths.length(first) == ItchLengths.UNKNOWN) {
      throw error(messageOffset, unknown(first), NOT_ITCH);
    }
    readBody(first);
    return true;
  }

  private static String unknown(int type) {
    return "message type " + printable(type) + " is not one of ITCH 5.0";
  }

  private boolean readPrefixed(int high) throws IOException {
    final int length = (high << Byte.SIZE) | orCut(input.read(), "inside a length");
    if (length == 0 && input.peek() == FlowInput.END) {
      return false; // NASDAQ ends its files with a zero length.
    }
    final int type = length == 0 ? 0 : orCut(input.read(), "after a length");
    final int expected = ItchLengths.length(type);
    if (length == 0 || expected == ItchLengths.UNKNOWN) {
      throw error(
          messageOffset,
          length == 0 ? "a message of length 0 before the end" : unknown(type),
          NOT_ITCH);
    }
    if (length != expected) {
      throw error(
          messageOffset,
          "message type "
              + printable(type)
              + " has "
              + expected
              + " bytes, but the length says "
              + length,
          NOT_ITCH);
    }
    readBody(type);
    return true;
  }

  private void readBody(int type) throws IOException {
    final int length = ItchLengths.length(type);
    bytes[0] = (byte) type;
    final int rest = input.read(bytes, 1, length - 1);
    if (rest < length - 1) {
      throw cut("inside a message (" + (rest + 1) + " of " + length + " bytes)");
    }
  }

  int type() {
    return bytes[0];
  }

  int stockLocate() {
    return buffer.getShort(STOCK_LOCATE, ByteOrder.BIG_ENDIAN) & 0xFFFF;
  }

  long orderRef(int at) {
    final long value = buffer.getLong(at, ByteOrder.BIG_ENDIAN);
    if (value < 0 || value > OrderEncoder.MAX_ORDER_ID) {
      throw error(
          messageOffset + prefixLength + at,
          "order reference "
              + Long.toUnsignedString(value)
              + " is above "
              + OrderEncoder.MAX_ORDER_ID,
          DAMAGED);
    }
    return value;
  }

  long unsignedInt(int at) {
    return buffer.getInt(at, ByteOrder.BIG_ENDIAN) & 0xFFFF_FFFFL;
  }

  Side side(int at) {
    return switch (bytes[at]) {
      case 'B' -> Side.BUY;
      case 'S' -> Side.SELL;
      default ->
          throw error(
              messageOffset + prefixLength + at,
              "side " + printable(bytes[at] & 0xFF) + " is neither B nor S",
              DAMAGED);
    };
  }

  private int orCut(int value, String where) {
    if (value == FlowInput.END) {
      throw cut(where);
    }
    return value;
  }

  private FlowException cut(String where) {
    return error(
        messageOffset, "the file ends " + where, "copy it again, or truncate it at this offset");
  }

  private FlowException error(long offset, String what, String advice) {
    return new FlowException(
        input.name() + ", byte offset " + offset + ": " + what + "; " + advice);
  }

  private static String printable(int value) {
    return value > ' ' && value < 0x7F
        ? "'" + (char) value + "'"
        : "0x" + HexFormat.of().toHexDigits((byte) value);
  }
}
