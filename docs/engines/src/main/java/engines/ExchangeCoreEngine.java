package engines;

import exchange.core2.collections.objpool.ObjectsPool;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import net.openhft.chronicle.bytes.Bytes;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Wraps one exchange-core order book. The book is called directly, because exchange-core's facade
 * uses several threads and is not deterministic. Its state hash differs between JVMs, so this
 * service has no digest and relies on Hotpair's digest of all answers.
 */
public final class ExchangeCoreEngine implements ReplicatedService {
  private static final long USER = 1;
  private static final int FRAME_LENGTH = 1 << 15;
  private static final CoreSymbolSpecification SYMBOL =
      CoreSymbolSpecification.builder()
          .symbolId(1)
          .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
          .baseScaleK(1)
          .quoteScaleK(1)
          .build();

  private final Order order = new Order();
  private final EventList events = new EventList();
  private OrderBookDirectImpl book =
      new OrderBookDirectImpl(
          SYMBOL,
          ObjectsPool.createDefaultTestPool(),
          OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER,
          LoggingConfiguration.DEFAULT);

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    events.begin(answer);
    // exchange-core accepts a quantity of 0 or a negative price, and fails later.
    if (order.read(operation.buffer(), operation.offset(), operation.length())) {
      boolean isResting = book.getOrderById(order.id) != null;
      if (order.kind == Order.ENTER && !isResting) {
        OrderAction action = order.side == Order.BUY ? OrderAction.BID : OrderAction.ASK;
        OrderCommand entry =
            OrderCommand.newOrder(
                OrderType.GTC, order.id, USER, order.price, order.price, order.quantity, action);
        book.newOrder(entry);
        tell(entry);
        events.add('E', order.id, entry.size);
      } else if (order.kind == Order.CANCEL && isResting) {
        OrderCommand cancel = OrderCommand.cancel(order.id, USER);
        book.cancelOrder(cancel);
        tell(cancel);
      }
    }
    return events.end();
  }

  private void tell(OrderCommand command) {
    for (MatcherTradeEvent e = command.matcherEvent; e != null; e = e.nextEvent) {
      events.add(e.eventType.name().charAt(0), e.matchedOrderId, e.size);
    }
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    Bytes<?> bytes = Bytes.allocateElasticOnHeap();
    book.writeMarshallable(bytes);
    UnsafeBuffer state = new UnsafeBuffer(bytes.toByteArray());
    UnsafeBuffer length = new UnsafeBuffer(new byte[Integer.BYTES]);
    length.putInt(0, state.capacity());
    output.frame(length, 0, Integer.BYTES);
    for (int at = 0; at < state.capacity(); at += FRAME_LENGTH) {
      output.frame(state, at, Math.min(FRAME_LENGTH, state.capacity() - at));
    }
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    int[] length = new int[1];
    input.poll((buffer, offset, size) -> length[0] = buffer.getInt(offset));
    byte[] state = new byte[length[0]];
    for (int at = 0; at < state.length; at += FRAME_LENGTH) {
      int from = at;
      input.poll((buffer, offset, size) -> buffer.getBytes(offset, state, from, size));
    }
    Bytes<?> bytes = Bytes.wrapForRead(state);
    bytes.readByte(); // the type of the book
    book =
        new OrderBookDirectImpl(
            bytes,
            ObjectsPool.createDefaultTestPool(),
            OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER,
            LoggingConfiguration.DEFAULT);
  }
}
