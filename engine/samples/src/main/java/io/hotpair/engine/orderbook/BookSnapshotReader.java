package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.SnapshotBeginDecoder;
import io.hotpair.engine.orderbook.sbe.SnapshotHaltedDecoder;
import io.hotpair.engine.orderbook.sbe.SnapshotOrdersDecoder;
import io.hotpair.engine.orderbook.sbe.SnapshotOwnersDecoder;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;

/**
 * Builds a new book from snapshot frames. It validates every value and verifies the final digest.
 * Use one instance per snapshot.
 */
final class BookSnapshotReader implements SnapshotOutput {
  private static final MessageForm FORM =
      new MessageForm(SnapshotBeginDecoder.SCHEMA_ID, SnapshotBeginDecoder.SCHEMA_VERSION)
          .with(SnapshotBeginDecoder.TEMPLATE_ID, SnapshotBeginDecoder.BLOCK_LENGTH)
          .with(
              SnapshotHaltedDecoder.TEMPLATE_ID,
              SnapshotHaltedDecoder.BLOCK_LENGTH,
              SnapshotHaltedDecoder.SymbolsDecoder.sbeBlockLength())
          .with(
              SnapshotOrdersDecoder.TEMPLATE_ID,
              SnapshotOrdersDecoder.BLOCK_LENGTH,
              SnapshotOrdersDecoder.OrdersDecoder.sbeBlockLength())
          .with(
              SnapshotOwnersDecoder.TEMPLATE_ID,
              SnapshotOwnersDecoder.BLOCK_LENGTH,
              SnapshotOwnersDecoder.OwnersDecoder.sbeBlockLength());

  private final OrderBookSettings settings;
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final SnapshotFrames frames =
      new SnapshotFrames("this order book", FORM, SnapshotBeginDecoder.TEMPLATE_ID);
  private Book book;
  private int expectedHalted;
  private int expectedOrders;
  private long arrivals;
  private long digest;

  BookSnapshotReader(OrderBookSettings settings) {
    this.settings = settings;
  }

  @Override
  public void frame(DirectBuffer buffer, int offset, int length) {
    switch (frames.next(buffer, offset, length)) {
      case SnapshotBeginDecoder.TEMPLATE_ID ->
          read(new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotHaltedDecoder.TEMPLATE_ID ->
          read(new SnapshotHaltedDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotOrdersDecoder.TEMPLATE_ID ->
          read(new SnapshotOrdersDecoder().wrapAndApplyHeader(buffer, offset, header));
      default -> read(new SnapshotOwnersDecoder().wrapAndApplyHeader(buffer, offset, header));
    }
  }

  /** Verifies that the snapshot is complete, and returns the restored book. */
  Book finish() {
    frames.checkSnapshot(book != null, "it has no frames");
    frames.checkSnapshot(
        book.haltedCount() == expectedHalted && book.orders().size() == expectedOrders,
        "it should have "
            + (expectedHalted + " halted symbols and " + expectedOrders + " orders, but has ")
            + (book.haltedCount() + " and " + book.orders().size()));
    for (int symbolId = 0; symbolId < book.symbolsEnd(); symbolId++) {
      SymbolBook symbol = book.symbolOrNull(symbolId);
      frames.checkSnapshot(
          symbol == null || !isCrossed(symbol), "symbol " + symbolId + " is crossed");
    }
    frames.checkSnapshot(
        book.digest() == digest,
        "its digest is "
            + Long.toHexString(book.digest())
            + ", but it says "
            + Long.toHexString(digest));
    return book;
  }

  private boolean isCrossed(SymbolBook symbol) {
    int bid = symbol.side(Side.BUY).best();
    return bid != Levels.NONE && symbol.side(Side.SELL).isReachedBy(book.levels().price(bid));
  }

  private void read(SnapshotBeginDecoder begin) {
    frames.checkFormat(begin.formatVersion(), BookSnapshotWriter.FORMAT_VERSION);
    checkSetting("maxSymbols", begin.maxSymbols(), settings.maxSymbols());
    checkSetting("maxOrders", begin.maxOrders(), settings.maxOrders());
    checkSetting("maxFills", begin.maxFills(), settings.maxFills());
    expectedHalted = begin.haltedCount();
    expectedOrders = begin.orderCount();
    arrivals = begin.arrivals();
    digest = begin.digest();
    frames.check(
        expectedHalted >= 0 && expectedHalted <= settings.maxSymbols(),
        "declares " + expectedHalted + " halted symbols");
    frames.check(
        expectedOrders >= 0 && expectedOrders <= settings.maxOrders() && expectedOrders <= arrivals,
        "declares " + expectedOrders + " orders");
    frames.check(begin.fillCount() >= 0, "has a negative number of fills");
    book = new Book(settings.withRoomFor(expectedOrders));
    book.counters(arrivals, begin.fillCount(), begin.filledQuantity());
  }

  private void read(SnapshotHaltedDecoder halted) {
    frames.check(book.orders().size() == 0, "is out of place: halted symbols come before orders");
    for (SnapshotHaltedDecoder.SymbolsDecoder entry : halted.symbols()) {
      SymbolBook symbol = symbol(entry.symbolId());
      frames.check(!symbol.halted(), "names symbol " + symbol.symbolId() + " again");
      book.halted(symbol, true);
    }
  }

  private void read(SnapshotOrdersDecoder orders) {
    orders.orders().forEach(this::read);
  }

  private void read(SnapshotOrdersDecoder.OrdersDecoder entry) {
    long orderId = entry.orderId();
    Side side = OperationForm.sideOrNull(entry.sideRaw());
    checkOrder(side != null, orderId, "is on neither side");
    checkOrder(orderId >= 1, orderId, "has a bad id");
    checkOrder(entry.price() >= 1, orderId, "has a bad price");
    checkOrder(entry.remaining() >= 1, orderId, "has a bad quantity");
    checkOrder(book.find(orderId) == Orders.NONE, orderId, "is there already");
    checkOrder(book.orders().size() < expectedOrders, orderId, "is one more than declared");
    SymbolBook symbol = symbol(entry.symbolId());
    int level = symbol.side(side).find(entry.price());
    long newest = level == Levels.NONE ? 0 : book.orders().arrival(book.levels().tail(level));
    checkOrder(
        entry.arrival() > newest && entry.arrival() <= arrivals, orderId, "is out of time order");
    boolean fits =
        book.insert(symbol, side, orderId, entry.price(), entry.remaining(), entry.arrival());
    checkOrder(fits, orderId, "has a quantity that does not fit its price level");
  }

  private void read(SnapshotOwnersDecoder owners) {
    for (SnapshotOwnersDecoder.OwnersDecoder entry : owners.owners()) {
      long orderId = entry.orderId();
      int order = book.find(orderId);
      checkOrder(order != Orders.NONE, orderId, "has an owner, but is not in the book");
      checkOrder(book.orders().owner(order) == Orders.NO_OWNER, orderId, "has two owners");
      checkOrder(entry.owner() >= 0, orderId, "has a bad owner");
      book.own(orderId, entry.owner(), entry.sessionId());
    }
  }

  private SymbolBook symbol(int symbolId) {
    frames.check(
        symbolId >= 0 && symbolId < settings.maxSymbols(),
        "names symbol " + symbolId + ", but maxSymbols is " + settings.maxSymbols());
    return book.symbol(symbolId);
  }

  private void checkSetting(String name, int inSnapshot, int here) {
    frames.check(
        inSnapshot == here,
        ("was made with " + name + " " + inSnapshot)
            + (", but this service has " + here + "; give it the same settings"));
  }

  private void checkOrder(boolean condition, long orderId, String what) {
    if (!condition) {
      frames.check(false, "has order " + orderId + ", which " + what);
    }
  }
}
