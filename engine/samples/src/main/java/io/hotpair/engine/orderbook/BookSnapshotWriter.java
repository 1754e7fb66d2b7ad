package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.SnapshotBeginEncoder;
import io.hotpair.engine.orderbook.sbe.SnapshotHaltedEncoder;
import io.hotpair.engine.orderbook.sbe.SnapshotOrdersEncoder;
import io.hotpair.engine.orderbook.sbe.SnapshotOwnersEncoder;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.agrona.ExpandableArrayBuffer;

/**
 * Writes a book as snapshot frames: a header, the halted symbols, the orders of each level (oldest
 * first), and the orders' owners. Use one instance per snapshot.
 */
final class BookSnapshotWriter {
  /** The version of the snapshot format. The reader rejects any other version. */
  static final int FORMAT_VERSION = 1;

  /**
   * Limits the time per frame to tens of microseconds, because the writer can pause only between
   * frames.
   */
  private static final int ENTRIES_PER_FRAME = 256;

  private final Book book;
  private final SnapshotOutput output;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final SnapshotHaltedEncoder halted = new SnapshotHaltedEncoder();
  private final SnapshotOrdersEncoder orders = new SnapshotOrdersEncoder();
  private final SnapshotOwnersEncoder owners = new SnapshotOwnersEncoder();

  /** The symbol ids or order handles for the next frame. */
  private final int[] entries = new int[ENTRIES_PER_FRAME];

  private int count;

  BookSnapshotWriter(Book book, SnapshotOutput output) {
    this.book = book;
    this.output = output;
  }

  void write() {
    writeBegin();
    writeAll(this::forEachHalted, this::writeHalted);
    writeAll(this::forEachOrder, this::writeOrders);
    if (book.orders().ownedCount() > 0) {
      writeAll(this::forEachOwned, this::writeOwners);
    }
  }

  /** Writes all entries that {@code loop} visits, batched into frames. */
  private void writeAll(Consumer<IntConsumer> loop, IntSupplier frameWriter) {
    loop.accept(entry -> {
      entries[count++] = entry;
      if (count == ENTRIES_PER_FRAME) {
        end(frameWriter);
      }
    });
    end(frameWriter);
  }

  private void end(IntSupplier frameWriter) {
    if (count > 0) {
      output.frame(frame, 0, frameWriter.getAsInt());
      count = 0;
    }
  }

  private void writeBegin() {
    OrderBookSettings settings = book.settings();
    SnapshotBeginEncoder begin = new SnapshotBeginEncoder();
    begin
        .wrapAndApplyHeader(frame, 0, header)
        .formatVersion(FORMAT_VERSION)
        .maxSymbols(settings.maxSymbols())
        .maxOrders(settings.maxOrders())
        .maxFills(settings.maxFills())
        .arrivals(book.arrivals())
        .fillCount(book.fillCount())
        .filledQuantity(book.filledQuantity())
        .digest(book.digest())
        .haltedCount(book.haltedCount())
        .orderCount(book.orders().size());
    output.frame(frame, 0, begin.limit());
  }

  private int writeHalted() {
    SnapshotHaltedEncoder.SymbolsEncoder group =
        halted.wrapAndApplyHeader(frame, 0, header).symbolsCount(count);
    for (int i = 0; i < count; i++) {
      group.next().symbolId(entries[i]);
    }
    return halted.limit();
  }

  private void forEachHalted(IntConsumer action) {
    for (int symbolId = 0; symbolId < book.symbolsEnd(); symbolId++) {
      SymbolBook symbol = book.symbolOrNull(symbolId);
      if (symbol != null && symbol.halted()) {
        action.accept(symbolId);
      }
    }
  }

  private void forEachOwned(IntConsumer action) {
    forEachOrder(order -> {
      if (book.orders().owner(order) != Orders.NO_OWNER) {
        action.accept(order);
      }
    });
  }

  private void forEachOrder(IntConsumer action) {
    for (int symbolId = 0; symbolId < book.symbolsEnd(); symbolId++) {
      SymbolBook symbol = book.symbolOrNull(symbolId);
      if (symbol != null) {
        forEachOrder(symbol.side(Side.BUY), action);
        forEachOrder(symbol.side(Side.SELL), action);
      }
    }
  }

  private void forEachOrder(PriceLadder ladder, IntConsumer action) {
    for (long cursor = ladder.first(); cursor != PriceLadder.END; cursor = ladder.next(cursor)) {
      int order = book.levels().head(ladder.levelAt(cursor));
      while (order != Orders.NONE) {
        action.accept(order);
        order = book.orders().next(order);
      }
    }
  }

  private int writeOrders() {
    Orders all = book.orders();
    SnapshotOrdersEncoder.OrdersEncoder group =
        orders.wrapAndApplyHeader(frame, 0, header).ordersCount(count);
    for (int i = 0; i < count; i++) {
      int order = entries[i];
      group
          .next()
          .orderId(all.id(order))
          .price(all.price(order))
          .remaining(all.remaining(order))
          .arrival(all.arrival(order))
          .symbolId(all.symbolId(order))
          .side(all.side(order));
    }
    return orders.limit();
  }

  private int writeOwners() {
    Orders all = book.orders();
    SnapshotOwnersEncoder.OwnersEncoder group =
        owners.wrapAndApplyHeader(frame, 0, header).ownersCount(count);
    for (int i = 0; i < count; i++) {
      int order = entries[i];
      group.next().orderId(all.id(order)).owner(all.owner(order)).sessionId(all.sessionId(order));
    }
    return owners.limit();
  }
}
