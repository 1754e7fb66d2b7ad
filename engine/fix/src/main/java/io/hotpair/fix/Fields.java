package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.IncorrectDataFormatForValue;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.RequiredTagMissing;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagSpecifiedWithoutAValue;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Heartbeat;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logon;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.NewOrderSingle;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelReplaceRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ResendRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.SequenceReset;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.TestRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.GapFillFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewSeqNo;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.nio.charset.StandardCharsets;

/**
 * Reads and validates FIX fields. The codec does no validation: it reads an empty number as 0 and
 * does not report missing fields.
 */
final class Fields {
  /** The number of decimal places in the order book's prices. */
  static final int DECIMALS = 4;

  static final long ONE = 10_000;

  private static final char REPLACEMENT = 0xFFFD;

  private Fields() {}

  static FIXValue required(FIXMessage message, int tag) throws Refusal {
    FIXValue value = message.valueOf(tag);
    if (value == null) {
      throw new Refusal(tag, RequiredTagMissing, "tag " + tag + " is missing");
    }
    if (value.length() == 0) {
      throw new Refusal(tag, TagSpecifiedWithoutAValue, "tag " + tag + " is empty");
    }
    return value;
  }

  /**
   * Returns a value with one character for each byte. FIX prescribes no encoding, and the codec's
   * {@code toString} turns all bytes above 127 into the same character.
   */
  static String text(FIXValue value) {
    byte[] bytes = new byte[value.length()];
    value.copyTo(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Compares a value with a {@link #text}. The codec finds no byte above 127 equal. */
  static boolean isEqual(FIXValue value, String text) {
    if (value.length() != text.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (Byte.toUnsignedInt(value.byteAt(i)) != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Returns what the service versions before 7 make of a {@link #text}. */
  static String garbled(String text) {
    char[] garbled = null;
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > Byte.MAX_VALUE) {
        if (garbled == null) {
          garbled = text.toCharArray();
        }
        garbled[i] = REPLACEMENT;
      }
    }
    return garbled == null ? text : new String(garbled);
  }

  static char character(FIXMessage message, int tag) throws Refusal {
    FIXValue value = required(message, tag);
    if (value.length() != 1) {
      throw malformed(tag, value, "one character");
    }
    return value.charAt(0);
  }

  /** Returns a required, non-negative decimal field, in units of 1/10,000. */
  static long decimal(FIXMessage message, int tag) throws Refusal {
    FIXValue value = required(message, tag);
    try {
      long number = 0;
      int decimals = -1;
      for (int i = 0; i < value.length(); i++) {
        char next = value.charAt(i);
        if (next == '.' && decimals < 0 && value.length() > 1) {
          decimals = 0;
        } else if (next < '0' || next > '9' || (decimals == DECIMALS && next != '0')) {
          throw malformed(tag, value, "a number with up to 4 decimals");
        } else if (decimals < DECIMALS) {
          number = Math.addExact(Math.multiplyExact(number, 10), next - '0');
          decimals += decimals < 0 ? 0 : 1;
        }
      }
      for (int i = Math.max(decimals, 0); i < DECIMALS; i++) {
        number = Math.multiplyExact(number, 10);
      }
      return number;
    } catch (ArithmeticException e) {
      throw malformed(tag, value, "below 900 trillion");
    }
  }

  /**
   * Returns a required, non-negative integer field. Decimal places are allowed if they are zero.
   */
  static long integer(FIXMessage message, int tag) throws Refusal {
    long number = decimal(message, tag);
    if (number % ONE != 0) {
      throw malformed(tag, message.valueOf(tag), "a whole number");
    }
    return number / ONE;
  }

  /** Returns a non-negative integer field, or -1 if the field is missing or malformed. */
  static long integerOrNone(FIXMessage message, int tag) {
    try {
      return integer(message, tag);
    } catch (Refusal e) {
      return -1;
    }
  }

  static boolean isYes(FIXMessage message, int tag) {
    FIXValue value = message.valueOf(tag);
    return value != null && value.length() == 1 && value.charAt(0) == 'Y';
  }

  /**
   * Returns the MsgType, or 0 unless it is a single character. All supported message types are
   * single characters.
   */
  static char type(FIXMessage message) {
    FIXValue type = message.getMsgType();
    return type != null && type.length() == 1 ? type.charAt(0) : 0;
  }

  /** Returns whether a resend replaces messages of this type with a gap fill. */
  static boolean isSessionLayer(char type) {
    return switch (type) {
      case Logon, Logout, Heartbeat, TestRequest, ResendRequest -> true;
      default -> false;
    };
  }

  /** Returns whether a message of this type enters, cancels or replaces an order. */
  static boolean isOrderRequest(char type) {
    return type == NewOrderSingle
        || type == OrderCancelRequest
        || type == OrderCancelReplaceRequest;
  }

  /** Returns whether a message is a SequenceReset that applies regardless of its MsgSeqNum. */
  static boolean isInResetMode(FIXMessage message) {
    return type(message) == SequenceReset && !isYes(message, GapFillFlag);
  }

  /** Returns whether a message is a gap fill that fills nothing, and so uses no MsgSeqNum. */
  static boolean isEmptyGapFill(FIXMessage message) {
    return type(message) == SequenceReset
        && isYes(message, GapFillFlag)
        && integerOrNone(message, NewSeqNo) > 0
        && integerOrNone(message, NewSeqNo) == integerOrNone(message, MsgSeqNum);
  }

  static Refusal malformed(int tag, FIXValue value, String what) {
    return new Refusal(
        tag,
        IncorrectDataFormatForValue,
        "tag " + tag + " is " + text(value) + ": it must be " + what);
  }
}
