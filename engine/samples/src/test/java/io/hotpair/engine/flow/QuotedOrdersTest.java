package io.hotpair.engine.flow;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotedOrdersTest {
  /** The recorded day has 233,519 operations: 51 % orders, 4,368 fills and 269 rejections. */
  @Test
  void shouldResembleTheRecordedOrders() {
    BookRun run = new BookRun();
    run.run(FlowSources.quotedOrders(1, 233_519), Long.MAX_VALUE);
    int[] resting = {0};
    for (Side side : List.of(Side.BUY, Side.SELL)) {
      run.service.view().forEachOrder(1, side, (id, price, quantity) -> resting[0]++);
    }

    assertAll(
        () ->
            assertEquals(
                0.51, run.operations[NewOrderDecoder.TEMPLATE_ID] / (double) run.total, 0.01),
        () -> assertEquals(4_368, run.fills, 1_200),
        () -> assertEquals(400, resting[0], 120, "resting orders at the end"),
        () -> assertEquals(0, run.rejections()));
  }
}
