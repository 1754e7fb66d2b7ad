package positions;

import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An executed order. It is both the response and the output on the stream {@value #STREAM}.
 *
 * @param number counts all fills, from 1.
 * @param position of the account in the symbol, after this fill.
 */
record Fill(long number, long position, Order order) {
  static final String STREAM = "fills";

  static Fill parse(DirectBuffer buffer, int offset, int length) {
    String[] words = buffer.getStringWithoutLengthAscii(offset, length).split(" ", 3);
    return new Fill(Long.parseLong(words[0]), Long.parseLong(words[1]), Order.parse(words[2]));
  }

  static Fill parse(byte[] bytes) {
    return parse(new UnsafeBuffer(bytes), 0, bytes.length);
  }

  List<Object> columns() {
    return List.of(
        number, order.requestId(), order.account(), order.symbol(), order.quantity(), position);
  }

  String text() {
    return number + " " + position + " " + order.text();
  }
}
