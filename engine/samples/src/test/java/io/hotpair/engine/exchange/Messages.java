package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.TopOfBookDecoder;
import java.util.Arrays;
import java.util.function.ToIntBiFunction;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes operations for one symbol at one price, and describes their answers. */
final class Messages {
  /** The first order id of each trader. */
  static final long ALICE = 1_000_000_000;

  static final long BOB = 2_000_000_000;
  static final long CAROL = 3_000_000_000L;
  static final String FORBIDDEN = "BAD_OWNER";

  static final int SYMBOL = 3;
  private static final long PRICE = 100;

  private Messages() {}

  static byte[] buy(long id, long quantity) {
    return order(id, Side.BUY, quantity);
  }

  static byte[] sell(long id, long quantity) {
    return order(id, Side.SELL, quantity);
  }

  private static byte[] order(long id, Side side, long quantity) {
    return encode((c, to) -> c.newOrder(to, 0, SYMBOL, id, side, OrderType.LIMIT, PRICE, quantity));
  }

  static byte[] buyFor(long owner, long id) {
    return encode(
        (c, to) -> c.newOrder(to, 0, owner, SYMBOL, id, Side.BUY, OrderType.LIMIT, PRICE, 1));
  }

  static byte[] cancel(long id) {
    return encode((c, to) -> c.cancelOrder(to, 0, id));
  }

  static byte[] reduce(long id, long quantity) {
    return encode((c, to) -> c.reduceOrder(to, 0, id, quantity));
  }

  static byte[] replace(long id, long newId, long quantity) {
    return encode((c, to) -> c.replaceOrder(to, 0, id, newId, PRICE, quantity));
  }

  static byte[] halt() {
    return encode((c, to) -> c.haltSymbol(to, 0, SYMBOL));
  }

  static byte[] resume() {
    return encode((c, to) -> c.resumeSymbol(to, 0, SYMBOL));
  }

  static byte[] top() {
    return encode((c, to) -> c.queryTop(to, 0, SYMBOL));
  }

  private static byte[] encode(ToIntBiFunction<OrderCommands, MutableDirectBuffer> command) {
    byte[] bytes = new byte[OrderCommands.MAX_LENGTH];
    return Arrays.copyOf(bytes, command.applyAsInt(new OrderCommands(), new UnsafeBuffer(bytes)));
  }

  /** Returns the quantity that is bid, the reason for a rejection, or the report's status. */
  static String describe(DirectBuffer answer, int offset) {
    MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(answer, offset);
    if (header.templateId() == TopOfBookDecoder.TEMPLATE_ID) {
      TopOfBookDecoder top = new TopOfBookDecoder().wrapAndApplyHeader(answer, offset, header);
      return "bid " + top.bidQuantity();
    }
    OrderReportDecoder report = new OrderReportDecoder().wrapAndApplyHeader(answer, offset, header);
    return report.status() == ReportStatus.REJECTED
        ? report.rejectReason().name()
        : report.status().name();
  }
}
