package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdTypeValues.Limit;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdTypeValues.Market;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.PriceTypeValues.PerUnit;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SideValues.Buy;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SideValues.Sell;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.Day;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.FillOrKill;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.GoodTillCancel;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.ImmediateOrCancel;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.CashOrderQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.DiscretionInst;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EffectiveTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExecInst;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExpireDate;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExpireTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MaxFloor;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MaxShow;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MinQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderPercent;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PegOffsetValue;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Price;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PriceType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.StopPx;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Symbol;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetStrategy;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TimeInForce;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import com.paritytrading.philadelphia.fix44.FIX44Tags;
import io.hotpair.engine.orderbook.sbe.OrderType;

/**
 * Checks that the book supports all instructions of an order. An unsupported instruction is never
 * ignored: the order is rejected with a text that names the field.
 */
final class OrderTerms {
  private OrderTerms() {}

  /** Returns the reason why a new order is unsupported, or null if it is supported. */
  static String whyUnsupported(FIXMessage message) throws Refusal {
    char side = Fields.character(message, FIX44Tags.Side);
    if (side != Buy && side != Sell) {
      return "Side must be 1 or 2";
    }
    return whyUnsupported(message, true);
  }

  private static String whyUnsupported(FIXMessage message, boolean isNew) throws Refusal {
    for (int i = 0; i < message.getFieldCount(); i++) {
      String name = nameIfUnsupported(message.tagAt(i));
      if (name != null) {
        return name + " (" + message.tagAt(i) + ") is not supported";
      }
    }
    char type = optional(message, OrdType, Limit);
    if (type != Limit && !(isNew && type == Market)) {
      return isNew ? "OrdType must be 1 or 2" : "OrdType must be 2";
    }
    char time = optional(message, TimeInForce, Day);
    boolean mayRest = time == Day || time == GoodTillCancel;
    if (!mayRest && !(isNew && (time == ImmediateOrCancel || time == FillOrKill))) {
      return isNew ? "TimeInForce must be 0, 1, 3, 4" : "TimeInForce must be 0 or 1";
    }
    return null;
  }

  /**
   * Returns the name of a tag that requests unsupported execution behavior, or null for other tags.
   */
  private static String nameIfUnsupported(int tag) {
    return switch (tag) {
      case MinQty -> "MinQty";
      case ExecInst -> "ExecInst";
      case MaxFloor -> "MaxFloor";
      case StopPx -> "StopPx";
      case CashOrderQty -> "CashOrderQty";
      case OrderPercent -> "OrderPercent";
      case PegOffsetValue -> "PegOffsetValue";
      case DiscretionInst -> "DiscretionInst";
      case EffectiveTime -> "EffectiveTime";
      case TargetStrategy -> "TargetStrategy";
      default -> null;
    };
  }

  /** Returns why an otherwise supported order could be read in two ways, or null. */
  static String whyAmbiguous(FIXMessage message) throws Refusal {
    if (message.valueOf(ExpireTime) != null || message.valueOf(ExpireDate) != null) {
      return "ExpireTime (126) and ExpireDate (432) are not supported";
    }
    if (message.valueOf(MaxShow) != null) {
      return "MaxShow (210) is not supported";
    }
    if (message.valueOf(PriceType) != null && Fields.integerOrNone(message, PriceType) != PerUnit) {
      return "PriceType must be 2";
    }
    boolean hasPrice = message.valueOf(Price) != null && Fields.integerOrNone(message, Price) != 0;
    return hasPrice && Fields.character(message, OrdType) == Market
        ? "a market order must have no Price"
        : null;
  }

  /**
   * Returns whether a request has another order's OrderID. A placeholder such as NONE or 0 is none.
   */
  static boolean namesAnotherOrder(FIXMessage message, FixOrder order) {
    FIXValue given = message.valueOf(OrderID);
    if (given == null) {
      return false;
    }
    String id = Long.toString(order.id);
    return given.length() == id.length()
        && !given.contentEquals(id)
        && given.chars().allMatch(Character::isDigit);
  }

  static boolean isDay(FIXMessage message) throws Refusal {
    return optional(message, TimeInForce, Day) == Day;
  }

  private static char optional(FIXMessage message, int tag, char otherwise) throws Refusal {
    return message.valueOf(tag) == null ? otherwise : Fields.character(message, tag);
  }

  /**
   * Returns the reason why a cancel or replace request is invalid for an order, or null if it is
   * valid. The order's side and symbol cannot change.
   */
  static String whyInvalidChange(FIXMessage message, FixOrder order, boolean isReplace)
      throws Refusal {
    FIXValue side = message.valueOf(FIX44Tags.Side);
    if (side != null && !side.contentEquals(order.side)) {
      return "Side is " + order.side + ", and cannot change";
    }
    FIXValue symbol = message.valueOf(Symbol);
    if (symbol != null && !symbol.contentEquals(order.symbol)) {
      return "Symbol is " + order.symbol + ", and cannot change";
    }
    return isReplace ? whyUnsupported(message, false) : null;
  }

  /**
   * Returns whether a Symbol is a non-negative integer in canonical form, as reports will print it.
   */
  static boolean isSymbol(String text) {
    try {
      int number = Integer.parseInt(text);
      return number >= 0 && Integer.toString(number).equals(text);
    } catch (NumberFormatException e) {
      return false;
    }
  }

  /** Returns the book's order type for a new order. The remainder of a market order never rests. */
  static OrderType type(FIXMessage message) throws Refusal {
    boolean isMarket = Fields.character(message, OrdType) == Market;
    return switch (optional(message, TimeInForce, Day)) {
      case FillOrKill -> OrderType.FOK;
      case ImmediateOrCancel -> isMarket ? OrderType.MARKET : OrderType.IOC;
      default -> isMarket ? OrderType.MARKET : OrderType.LIMIT;
    };
  }
}
