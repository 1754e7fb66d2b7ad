package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class QueriesTest {
  private static final long PATIENCE_NS = 100;
  private static final int SEQUENCED = 8;
  private static final Limit WINDOW = Capacities.PRODUCTION.get(Capacity.QUERY_WINDOW);

  private final List<String> asked = new ArrayList<>();
  private boolean isFull;
  private final Queries queries =
      new Queries(
          WINDOW,
          PATIENCE_NS,
          (number, mode, isAgain, buffer, length) ->
              !isFull
                  && asked.add(
                      number
                          + (mode.isSequenced() ? " sequenced" : "")
                          + (isAgain ? " again " : " ")
                          + buffer.getByte(length - 1)));

  private long ask(int value, long nowNs) {
    QueryMode mode = value == SEQUENCED ? QueryMode.LINEARIZABLE : QueryMode.ORDINARY;
    return queries.ask(new UnsafeBuffer(new byte[] {0, (byte) value}), 0, 2, mode, nowNs);
  }

  @Test
  void shouldResendOnlyOverdueQueries() {
    assertEquals(1, ask(7, 0));
    assertEquals(2, ask(SEQUENCED, 50));
    assertTrue(queries.remove(1));
    assertFalse(queries.remove(1), "the second node's answer is of no interest");
    queries.onTime(PATIENCE_NS + 50);
    assertEquals(List.of("1 7", "2 sequenced 8"), asked);
    queries.onTime(PATIENCE_NS + 51);
    assertEquals("2 sequenced again 8", asked.get(2));
    assertEquals(1, queries.open());
  }

  @Test
  void shouldLimitTheUnansweredQueries() {
    for (int i = 1; i <= WINDOW.value(); i++) {
      assertEquals(i, ask(i, 0));
    }
    assertEquals(0, ask(1, 0));
    assertTrue(queries.remove(2));
    assertEquals(0, ask(1, 0), "the next place is that of the first question");
    assertTrue(queries.remove(1));
    assertEquals(WINDOW.value() + 1, ask(1, 0));
    assertFalse(queries.remove(0));
  }

  @Test
  void shouldSendARefusedQueryAsSoonAsThereIsRoom() {
    isFull = true;
    assertEquals(1, ask(7, 0));
    assertEquals(2, ask(9, 0));
    queries.onTime(1);
    isFull = false;
    queries.onTime(2);
    queries.onTime(3);

    assertEquals(List.of("1 7", "2 9"), asked);
  }
}
