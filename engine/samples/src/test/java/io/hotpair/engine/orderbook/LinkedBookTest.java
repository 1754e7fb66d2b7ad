package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.NoSnapshots;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests the book's outputs for orders that arrive over a link, which discards answers. */
class LinkedBookTest {
  private static final long OWNER = 7;

  /** Forwards clients' operations, and records the messages that it receives. */
  private static final class Relay implements NoSnapshots {
    private final List<String> heard = new ArrayList<>();
    private int longest;
    private ServiceContext context;
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext serviceContext) {
      context = serviceContext;
      outputs = serviceContext.outputs("orders");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (context.link(operation.sessionId()).isEmpty()) {
        outputs.buffer().putBytes(0, operation.buffer(), operation.offset(), operation.length());
        outputs.toStream(1, operation.length());
      } else {
        StringBuilder json = new StringBuilder();
        new OrderBookCodec()
            .describeOutput(operation.buffer(), operation.offset(), operation.length(), json);
        heard.add(json.toString());
        longest = Math.max(longest, operation.length());
      }
      return 0;
    }
  }

  private final Relay relay = new Relay();
  private final Component sender = new Component("sender", () -> relay);
  private final Component book = new Component("book", OrderBookService::new);
  private final OrderCommands commands = new OrderCommands();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);

  LinkedBookTest() {
    sender.feed("orders", book);
    book.feed("executions", sender);
  }

  private int limit(long id, Side side, OrderType type, long price) {
    return commands.newOrder(buffer, 0, OWNER, 5, id, side, type, price, 10);
  }

  private List<String> heardAfter(int length) {
    relay.heard.clear();
    sender.apply(1, buffer, length);
    book.take(0);
    sender.take(0);
    return relay.heard;
  }

  @Test
  void shouldPublishRejectedOrdersAndReplacesAsExecutionsAndToTheirOwners() {
    heardAfter(limit(1, Side.SELL, OrderType.LIMIT, 100));
    assertEquals(0, book.toOwners());
    assertEquals(
        List.of(
            "{\"output\":\"execution\",\"status\":\"REJECTED\",\"symbol\":5,\"id\":2,"
                + "\"owner\":7,\"side\":\"BUY\",\"price\":100,\"remaining\":0}"),
        heardAfter(limit(2, Side.BUY, OrderType.POST_ONLY, 100)));
    assertEquals(1, book.toOwners());
    assertEquals(
        List.of(
            "{\"output\":\"execution\",\"status\":\"REJECTED\",\"symbol\":5,\"id\":3,"
                + "\"originalId\":1,\"owner\":7,\"side\":\"SELL\",\"price\":100,"
                + "\"remaining\":0}"),
        heardAfter(commands.replaceOrder(buffer, 0, 1, 3, 100, 0)));
    assertEquals(
        List.of(
            "{\"output\":\"execution\",\"status\":\"REJECTED\",\"symbol\":-1,\"id\":4,"
                + "\"originalId\":9,\"price\":100,\"remaining\":0}"),
        heardAfter(commands.replaceOrder(buffer, 0, 9, 4, 100, 1)));
    assertEquals(2, book.toOwners());
  }

  @Test
  void shouldSplitManyFillsIntoExecutionsThatFitAnOperation() {
    for (int id = 1; id <= 100; id++) {
      heardAfter(limit(id, Side.SELL, OrderType.LIMIT, 100));
    }
    relay.heard.clear();
    sender.apply(
        1,
        buffer,
        commands.newOrder(buffer, 0, OWNER, 5, 101, Side.BUY, OrderType.LIMIT, 100, 1001));
    book.take(0);
    boolean isMore = true;
    while (isMore) {
      isMore = sender.take(0);
    }
    assertEquals(4, relay.heard.size(), "32, 32, 32 and 4 fills");
    assertTrue(relay.heard.get(3).contains("\"remaining\":1,"), relay.heard.get(3));
    int longest = Integer.parseInt(Setting.OPERATION_MAX_LENGTH.defaultValue()) - Long.BYTES;
    assertTrue(relay.longest <= longest, () -> "an execution of " + relay.longest + " bytes");
  }

  @Test
  void shouldPublishNothingForAClientsRejectedOrder() {
    book.apply(1, buffer, limit(1, Side.SELL, OrderType.LIMIT, 0));
    assertEquals(false, sender.take(0));
    assertEquals(0, book.toOwners());
  }

  @Test
  void shouldNotifyTheOwnerBecauseLinksDiscardAnswers() {
    heardAfter(limit(1, Side.SELL, OrderType.LIMIT, 100));
    heardAfter(limit(2, Side.BUY, OrderType.LIMIT, 100));
    assertEquals(2, book.toOwners(), "a fill for each side");
    heardAfter(limit(3, Side.BUY, OrderType.LIMIT, 100));
    heardAfter(commands.cancelOrder(buffer, 0, 3));
    assertEquals(3, book.toOwners());
  }
}
