package engines;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A flyweight over an encoded order or cancel: kind, side, id, price and quantity. Both engines use
 * it. It is not thread-safe.
 */
final class Order {
  static final int LENGTH = 2 + 3 * Long.BYTES;
  static final byte ENTER = 'E';
  static final byte CANCEL = 'C';
  static final byte BUY = 'B';
  static final byte SELL = 'S';

  byte kind;
  byte side;
  long id;
  long price;
  long quantity;

  /** Decodes an operation, and returns false if the operation is malformed or invalid. */
  boolean read(DirectBuffer buffer, int offset, int length) {
    if (length != LENGTH) {
      return false;
    }
    kind = buffer.getByte(offset);
    side = buffer.getByte(offset + 1);
    id = buffer.getLong(offset + 2);
    price = buffer.getLong(offset + 2 + Long.BYTES);
    quantity = buffer.getLong(offset + 2 + 2 * Long.BYTES);
    boolean isEntry = kind == ENTER && (side == BUY || side == SELL) && price > 0 && quantity > 0;
    return id > 0 && (isEntry || kind == CANCEL);
  }

  static void write(
      MutableDirectBuffer buffer, byte kind, byte side, long id, long price, long quantity) {
    buffer.putByte(0, kind);
    buffer.putByte(1, side);
    buffer.putLong(2, id);
    buffer.putLong(2 + Long.BYTES, price);
    buffer.putLong(2 + 2 * Long.BYTES, quantity);
  }
}
