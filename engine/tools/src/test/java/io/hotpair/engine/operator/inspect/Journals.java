package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/** Small journals for the tests of the tools. */
final class Journals {
  private Journals() {}

  /**
   * Writes a journal with these records:
   *
   * <ol>
   *   <li>Epoch 1 starts.
   *   <li>Session 7 opens.
   *   <li>Session 8 opens.
   *   <li>Session 7 buys (order 11, symbol 3).
   *   <li>Session 8 buys (order 12, symbol 4).
   *   <li>Session 7 cancels order 11.
   *   <li>Epoch 2 starts.
   *   <li>Session 8 sells (order 13, symbol 4), which matches order 12.
   *   <li>A timer fires.
   *   <li>Session 7 closes.
   * </ol>
   */
  static Path small(Path directory) {
    try (JournalMaker maker = JournalMaker.open(directory, 0)) {
      maker.epoch().session(7).session(8);
      order(maker, 7, 1, 3, 11, Side.BUY, 1_000_000, 5);
      order(maker, 8, 1, 4, 12, Side.BUY, 2_000_000, 6);
      cancel(maker, 7, 2, 11);
      maker.epoch();
      order(maker, 8, 2, 4, 13, Side.SELL, 2_000_000, 4);
      maker.plain(RecordKind.TIMER, 0, 99);
      maker.plain(RecordKind.SESSION_CLOSE, 7, 0);
    }
    return directory;
  }

  /** Writes a journal of generated orders for session 1. Record 3 is the first operation. */
  static Path generated(Path directory, long seed, int count, long segmentRecords) {
    try (JournalMaker maker = JournalMaker.open(directory, 0, 1 << 20, segmentRecords);
        OperationSource source = FlowSources.generatedOrders(seed, count)) {
      maker.epoch().session(1).operations(1, 1, source::next);
    }
    return directory;
  }

  /** Deletes a segment, as a node does when pruning. */
  static void prune(Path directory, String segment) throws IOException {
    TestFiles.delete(directory.resolve("segments").resolve(segment));
  }

  static void order(
      JournalMaker maker,
      long session,
      long clientSequence,
      int symbol,
      long orderId,
      Side side,
      long price,
      long quantity) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    int length =
        new OrderCommands()
            .newOrder(bytes, 0, symbol, orderId, side, OrderType.LIMIT, price, quantity);
    maker.operation(session, clientSequence, bytes, length);
  }

  static void cancel(JournalMaker maker, long session, long clientSequence, long orderId) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    int length = new OrderCommands().cancelOrder(bytes, 0, orderId);
    maker.operation(session, clientSequence, bytes, length);
  }
}
