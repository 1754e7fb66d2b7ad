package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Filled;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.New;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.PartiallyFilled;

/** An order of a FIX session that is live or was completed on the current trading day. */
final class FixOrder {
  /** The order's id in the book, which is also its OrderID. */
  final long id;

  final FixSession session;

  /** The Symbol as the counterparty sent it. For a live order, this is the book's symbol id. */
  final String symbol;

  final char side;

  /** The latest ClOrdID. Each replace or cancel request assigns a new ClOrdID. */
  String clOrdId;

  /** The Account as the counterparty sent it, or null. */
  String account;

  /** The limit price in units of 1/10,000, or 0 for a market order. */
  long price;

  long quantity;
  long filled;

  /** The sum of quantity times price over all fills. */
  double paid;

  /** The final OrdStatus if the order ended without being filled, otherwise 0. */
  char end;

  /** The replicated time at which the order expires, or 0 if it never does. */
  long expiryNs;

  FixOrder(long id, FixSession session, String clOrdId, String symbol, char side) {
    this.id = id;
    this.session = session;
    this.clOrdId = clOrdId;
    this.symbol = symbol;
    this.side = side;
  }

  /** Returns whether this is the latest ClOrdID. See {@link FixSession#known}. */
  boolean isNamed(String given) {
    return clOrdId.equals(given) || clOrdId.equals(Fields.garbled(given));
  }

  boolean isDone() {
    return end != 0 || filled == quantity;
  }

  /** Returns the LeavesQty. */
  long left() {
    return end == 0 ? quantity - filled : 0;
  }

  /** Returns the OrdStatus. */
  char status() {
    if (end != 0) {
      return end;
    }
    if (filled == 0) {
      return New;
    }
    return filled == quantity ? Filled : PartiallyFilled;
  }
}
