package engines;

import org.agrona.MutableDirectBuffer;

/** The answer to an order: a list of events, each with a kind, an order id and a quantity. */
final class EventList {
  private static final byte NOTHING = 'R';
  private static final int EVENT_LENGTH = 1 + 2 * Long.BYTES;

  private MutableDirectBuffer buffer;
  private int length;

  void begin(MutableDirectBuffer answer) {
    buffer = answer;
    length = 0;
  }

  void add(char kind, long id, long quantity) {
    if (buffer != null) {
      buffer.putByte(length, (byte) kind);
      buffer.putLong(length + 1, id);
      buffer.putLong(length + 1 + Long.BYTES, quantity);
      length += EVENT_LENGTH;
    }
  }

  /** Returns the answer's length. An order that caused no event is reported as rejected. */
  int end() {
    if (length == 0) {
      buffer.putByte(0, NOTHING);
      length = 1;
    }
    buffer = null;
    return length;
  }
}
