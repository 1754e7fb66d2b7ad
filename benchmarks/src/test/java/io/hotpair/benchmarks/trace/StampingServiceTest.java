package io.hotpair.benchmarks.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.orderbook.OrderBookService;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class StampingServiceTest {
  @Test
  void shouldHaveTheWrappedServicesVersion() {
    OrderBookService book = new OrderBookService();
    assertEquals(book.rulesVersion(), new StampingService(book, new Stamps()).rulesVersion());
  }

  @Test
  void shouldReplaceNoCallbackWithItsDefault() {
    for (Method method : StampingService.class.getMethods()) {
      assertFalse(method.isDefault(), method::toString);
    }
  }
}
