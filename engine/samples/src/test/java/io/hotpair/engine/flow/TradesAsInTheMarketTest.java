package io.hotpair.engine.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.orderbook.sbe.Side;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that only the orders that traded in the recorded market trade when its file is replayed.
 */
class TradesAsInTheMarketTest {
  private static final int SYMBOL = 1;

  @TempDir private Path directory;

  private final BookRun run = new BookRun();
  private long altered;
  private long skipped;

  private void play(byte[] content) {
    play(FlowSources.orders(Flows.write(directory, content)), Integer.MAX_VALUE);
  }

  private void play(OperationSource source, int count) {
    try (source) {
      run.run(source, count);
      altered = source.altered();
      skipped = source.skipped();
    }
  }

  private List<String> resting(Side side) {
    List<String> orders = new ArrayList<>();
    run.service
        .view()
        .forEachOrder(SYMBOL, side, (id, price, quantity) -> orders.add(id + ": " + quantity));
    return orders;
  }

  @Test
  void shouldTakeItchTradesOffTheOrderThatWasHit() {
    play(
        new ItchMessages()
            .add(SYMBOL, 1, 'S', 100, "X", 1_000)
            .add(SYMBOL, 2, 'S', 100, "X", 1_000)
            .executed(SYMBOL, 2, 100) // second in the queue
            .add(SYMBOL, 3, 'B', 100, "X", 900)
            .deleted(SYMBOL, 1)
            .add(SYMBOL, 4, 'S', 50, "X", 900 + 1)
            .executed(SYMBOL, 4, 20)
            .toBytes());
    assertEquals(1, run.fills);
    assertEquals(1, altered);
    assertEquals(0, run.rejections());
    assertEquals(List.of("3: 100"), resting(Side.BUY));
    assertEquals(List.of("4: 30"), resting(Side.SELL));
  }

  @Test
  void shouldTakeLobsterTradesOffTheOrderThatWasHit() {
    play(
        Flows.text(
            "1,1,11,10,1000,-1",
            "2,1,12,10,1100,-1",
            "3,4,12,4,1100,-1", // not the best price
            "4,4,11,4,990,-1", // better than the order's limit price
            "5,4,11,1,1000,-1"));
    assertEquals(1, run.fills);
    assertEquals(2, altered);
    assertEquals(List.of("11: 5", "12: 6"), resting(Side.SELL));
  }

  @Test
  void shouldSkipExecutionsOfOrdersFromBeforeTheFile() {
    play(Flows.text("1,1,11,10,1000,-1", "2,4,7,10,1000,-1", "3,4,0,10,1000,-1"));
    assertEquals(0, run.fills);
    assertEquals(2, skipped);
    assertEquals(List.of("11: 10"), resting(Side.SELL));
  }

  @Test
  void shouldTradeNothingThatWasTradedDuringAHalt() {
    play(Flows.text("1,1,11,10,1000,-1", "2,7,0,0,-1,-1", "3,4,11,4,1000,-1", "4,1,12,5,1000,-1"));
    assertEquals(0, run.fills);
    assertEquals(2, altered, "the trade, and the order that this book refuses");
    assertEquals(List.of("11: 6"), resting(Side.SELL));
  }

  @Test
  void shouldCountOrdersThatAVenueShowsRestingAndThatTradeHere() {
    play(
        new ItchMessages()
            .add(SYMBOL, 1, 'S', 100, "X", 1_000)
            .add(SYMBOL, 2, 'B', 40, "X", 1_000)
            .add(SYMBOL, 3, 'B', 40, "X", 900)
            .replaced(SYMBOL, 3, 4, 40, 1_000)
            .toBytes());
    assertEquals(2, run.fills);
    assertEquals(2, altered);
  }

  @Test
  void shouldLetNoOrderTradeWithThoseOfAnotherRound() {
    Path file = Flows.write(directory, Flows.text("1,1,11,10,1000,-1", "2,7,0,0,-1,-1"));
    play(FlowSources.orders(file, 4 * 5 + 1), Integer.MAX_VALUE);
    assertEquals(0, run.rejections());
    assertEquals(1, resting(Side.SELL).size());
  }

  @Test
  void shouldWarnAboutAlteredOrSkippedEvents() {
    Path file = Flows.write(directory, Flows.text("1,1,1,9,10,1", "1,1,2,9,10,1", "1,4,2,9,10,1"));
    String told = FlowSources.check(FlowKind.ORDERS, Optional.of(file)).orElseThrow();
    assertEquals(file + ": 3 operations; 1 have", told.substring(0, (file + "").length() + 22));
    Path plain = Flows.write(directory, Flows.text("1,1,1,9,10,1"));
    assertEquals(Optional.empty(), FlowSources.check(FlowKind.ORDERS, Optional.of(plain)));
  }
}
