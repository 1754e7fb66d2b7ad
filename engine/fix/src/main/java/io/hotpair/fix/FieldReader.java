package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.IncorrectDataFormatForValue;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.InvalidTagNumber;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagAppearsMoreThanOnce;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EncryptMethod;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.HeartBtInt;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Password;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ResetSeqNumFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Username;

import org.agrona.DirectBuffer;

/**
 * Splits the body of a counterparty's message into fields, strictly.
 *
 * <p>The Philadelphia codec cannot be given untrusted bytes: it reads any bytes before a {@code =}
 * as a tag number, so {@code C=} and {@code 049=} alias other tags, and it reads the content of a
 * data field as further fields.
 */
final class FieldReader {
  private static final byte SOH = 1;
  private static final int MAX_DIGITS = 9;

  private DirectBuffer buffer;
  private int end;
  private int fieldOffset;
  private int valueOffset;
  private int nextOffset;
  private int tag;
  private int seenTags;
  private int dataTag;
  private int dataLength;
  private String defect;
  private int rejectReason;

  /** Starts before the first field of a body. */
  void wrap(DirectBuffer body, int offset, int length) {
    buffer = body;
    nextOffset = offset;
    end = offset + length;
    seenTags = 0;
    dataTag = 0;
    defect = null;
  }

  /** Moves to the next field. Returns false at the end of the body, or at a {@link #defect}. */
  boolean next() {
    if (nextOffset == end || defect != null) {
      return false;
    }
    fieldOffset = nextOffset;
    int equals = find((byte) '=', fieldOffset);
    tag = number(fieldOffset, equals);
    if (equals == end || tag < 1 || buffer.getByte(fieldOffset) == '0') {
      return fail(InvalidTagNumber, "a field does not start with a tag number and =");
    }
    valueOffset = equals + 1;
    int valueEnd = tag == dataTag ? valueOffset + dataLength : find(SOH, valueOffset);
    if (valueEnd >= end || buffer.getByte(valueEnd) != SOH) {
      return fail(
          IncorrectDataFormatForValue,
          "tag " + tag + " has no delimiter where its value should end");
    }
    nextOffset = valueEnd + 1;
    int bit = bitOfUniqueTag(tag);
    if ((seenTags & bit) != 0) {
      return fail(TagAppearsMoreThanOnce, "tag " + tag + " appears more than once");
    }
    seenTags |= bit;
    if (tag == dataTag) {
      dataTag = 0;
    } else if (dataTagOf(tag) != 0) {
      dataTag = dataTagOf(tag);
      dataLength = number(valueOffset, valueEnd);
      return dataLength >= 0
          || fail(IncorrectDataFormatForValue, "tag " + tag + " is not a length");
    }
    return true;
  }

  private boolean fail(int reason, String what) {
    rejectReason = reason;
    defect = what;
    return false;
  }

  private int find(byte wanted, int from) {
    int at = from;
    while (at < end && buffer.getByte(at) != wanted) {
      at++;
    }
    return at;
  }

  /** Returns -1 unless the bytes are one to nine digits. */
  private int number(int from, int to) {
    if (to == from || to - from > MAX_DIGITS) {
      return -1;
    }
    int number = 0;
    for (int at = from; at < to; at++) {
      byte digit = buffer.getByte(at);
      if (digit < '0' || digit > '9') {
        return -1;
      }
      number = 10 * number + digit - '0';
    }
    return number;
  }

  /**
   * Returns a distinct bit for each tag that identifies or controls the session and must therefore
   * be unique. Returns 0 for other tags, which may repeat in groups.
   */
  private static int bitOfUniqueTag(int tag) {
    return switch (tag) {
      case MsgType -> 1;
      case SenderCompID -> 1 << 1;
      case TargetCompID -> 1 << 2;
      case MsgSeqNum -> 1 << 3;
      case SendingTime -> 1 << 4;
      case PossDupFlag -> 1 << 5;
      case EncryptMethod -> 1 << 6;
      case HeartBtInt -> 1 << 7;
      case ResetSeqNumFlag -> 1 << 8;
      case Username -> 1 << 9;
      case Password -> 1 << 10;
      default -> 0;
    };
  }

  /** Returns the tag of the data field that belongs to a length tag, or 0 for any other tag. */
  private static int dataTagOf(int lengthTag) {
    return switch (lengthTag) {
      case 93 -> 89; // Signature
      case 90, 95, 212 -> lengthTag + 1; // SecureData, RawData, XmlData
      case 348, 350, 352, 354, 356, 358, 360, 362, 364, 445, 618, 621 -> lengthTag + 1; // Encoded*
      case 1401, 1403 -> lengthTag + 1; // EncryptedPassword and EncryptedNewPassword of FIX 5
      default -> 0;
    };
  }

  /** Returns whether the current field is a data field or the length field that belongs to one. */
  boolean isData() {
    return dataTagOf(tag) != 0 || tag == dataTagOf(tag - 1) || tag == dataTagOf(93);
  }

  int tag() {
    return tag;
  }

  int fieldOffset() {
    return fieldOffset;
  }

  /** Returns the length of the current field, including its tag and delimiter. */
  int fieldLength() {
    return nextOffset - fieldOffset;
  }

  int valueOffset() {
    return valueOffset;
  }

  int valueLength() {
    return nextOffset - 1 - valueOffset;
  }

  /**
   * Returns the reason why reading stopped early, or null. The text never quotes a value, because
   * the value could be a password.
   */
  String defect() {
    return defect;
  }

  /** Returns the SessionRejectReason for the {@link #defect}. */
  int rejectReason() {
    return rejectReason;
  }
}
