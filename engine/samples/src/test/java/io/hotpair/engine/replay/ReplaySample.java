package io.hotpair.engine.replay;

import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.sbe.Side;
import java.nio.file.Path;

/** Shows how to inspect a past state of an order book from code. */
public final class ReplaySample {
  private ReplaySample() {}

  /**
   * Returns readable text with the operations' answers and a symbol's best bid after a given
   * record.
   *
   * @param directory the directory of a node, which may be running
   * @param sequence the sequence number of the last record to replay
   */
  public static String bestBidAt(Path directory, long sequence) {
    StringBuilder text = new StringBuilder();
    OrderBookService book = new OrderBookService();
    OrderBookCodec codec = new OrderBookCodec();
    JournalReplay.Context context =
        new JournalReplay.Context()
            .directory(directory)
            .service(book)
            .toSequence(sequence)
            .listener((operation, answer, length) -> {
              text.append(operation.sequence()).append(' ');
              codec.describeAnswer(answer, 0, length, text);
              text.append('\n');
            });
    try (JournalReplay replay = JournalReplay.open(context)) {
      replay.run();
      book.view()
          .forEachLevel(
              0,
              Side.BUY,
              1,
              (price, quantity, orders) ->
                  text.append("best bid ").append(quantity).append(" at ").append(price));
    }
    return text.toString();
  }
}
