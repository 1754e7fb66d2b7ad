package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowException;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.orderbook.OrderBookService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TradingDayTest implements Recipients {
  @TempDir private Path directory;
  private int ownerOutputs;
  private int subscriberOutputs;

  @Test
  void shouldProduceTheSameFillsInEveryRepetitionOfAShortFile() throws IOException {
    // A bid, an ask that fills a part of it, and a trading halt that the file never ends.
    TradingDay day = read("1,1,11,100,5000,1", "2,1,12,30,5000,-1", "3,7,0,0,-1,-1");
    assertEquals("day.csv, 5 operations, repeated", day.toString());

    OrderBookService book = new OrderBookService();
    ServiceCall call = new ServiceCall(book, this);
    call.activateLatestVersion();
    OperationSource source = day.repeated();
    UnsafeBuffer operation = new UnsafeBuffer(new byte[source.longest()]);
    for (int repetition = 1; repetition <= 3; repetition++) {
      for (int i = 0; i < day.size(); i++) {
        call.apply(operation, 0, source.next(operation, 0), 0);
      }
      assertEquals(repetition, ownerOutputs, "one fill of the resting order per day");
      assertEquals(3 * repetition, subscriberOutputs, "two orders and one cancellation per day");
      assertEquals(0, book.view().orderCount());
    }
  }

  @Test
  void shouldRefuseAFileWithoutOrders() {
    FlowException refusal = assertThrows(FlowException.class, () -> read("1,5,0,10,5000,1"));
    assertTrue(refusal.getMessage().startsWith("day.csv has no orders"), refusal.getMessage());
  }

  private TradingDay read(String... lines) throws IOException {
    return TradingDay.read(Files.write(directory.resolve("day.csv"), List.of(lines)));
  }

  @Override
  public void toOwner(DirectBuffer buffer, int offset, int length) {
    ownerOutputs++;
  }

  @Override
  public void toSubscriber(DirectBuffer buffer, int offset, int length) {
    subscriberOutputs++;
  }
}
