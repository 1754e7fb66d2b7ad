package io.hotpair.engine.flow;

import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.orderbook.BookView;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * A local order book that applies a file's operations, so that the encoder can predict the effect
 * of the next operation. It allocates only when the number of resting orders reaches a new maximum.
 * Not thread-safe.
 */
final class LocalBook {
  private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);

  private final OrderBookService service = new OrderBookService();
  private final BookView view = service.view();
  private final BytesOperation operation = new BytesOperation();
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();

  void play(DirectBuffer buffer, int offset, int length) {
    service.onOperation(operation.wrap(buffer, offset, length), answer);
  }

  BookView view() {
    return view;
  }

  /** Collects all resting orders and all halted symbols. */
  void collect(LongArrayList orders, IntArrayList halted) {
    for (int symbolId = 0; symbolId < view.symbolsEnd(); symbolId++) {
      for (final Side side : SIDES) {
        view.forEachOrder(symbolId, side, (orderId, price, remaining) -> orders.addLong(orderId));
      }
      if (view.isHalted(symbolId)) {
        halted.addInt(symbolId);
      }
    }
  }
}
