package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.risk.RiskCodec;
import io.hotpair.engine.risk.RiskCommands;
import io.hotpair.engine.risk.RiskService;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class AllowedOrdersTest {
  private static final int ORDERS = 20;

  @Test
  void shouldLetEveryAccountTradeBeforeTheFirstOrder() {
    List<String> expected = new ArrayList<>();
    for (int account = 1; account <= 3; account++) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
      long limit = RiskService.GREATEST_LIMIT;
      int length = new RiskCommands().setLimits(buffer, 0, account, limit, limit);
      expected.add(describe(buffer, length));
    }
    expected.addAll(all(FlowSources.generatedOrders(1, ORDERS)));
    assertEquals(3 + ORDERS, expected.size());
    assertEquals(expected, all(new AllowedOrders(FlowSources.generatedOrders(1, ORDERS), 3)));
  }

  private static List<String> all(OperationSource orders) {
    List<String> all = new ArrayList<>();
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
    try (orders) {
      for (int length = orders.next(buffer, 0); length >= 0; length = orders.next(buffer, 0)) {
        all.add(describe(buffer, length));
      }
    }
    return all;
  }

  private static String describe(UnsafeBuffer buffer, int length) {
    StringBuilder json = new StringBuilder();
    new RiskCodec().describeOperation(buffer, 0, length, json);
    return json.toString();
  }
}
