package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.IncorrectNumInGroupCountForRepeatingGroup;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.InvalidMsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.InvalidTagNumber;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.RepeatingGroupFieldsOutOfOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagAppearsMoreThanOnce;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagNotDefinedForThisMessageType;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagSpecifiedOutOfRequiredOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.TagSpecifiedWithoutAValue;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ResendRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BeginSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EndSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TestReqID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;

/**
 * Checks the order, uniqueness and format of a message's fields (FIX 4.4, volume 2, test case 14).
 */
final class MessageSyntax {
  private MessageSyntax() {}

  /** Checks only the MsgType of a message that the service does not support. */
  static void check(FIXMessage message) throws Refusal {
    char type = Fields.type(message);
    boolean isOrder = Fields.isOrderRequest(type);
    if (!isOrder && !Fields.isSessionLayer(type)) {
      if (!Fix44Dictionary.isMessageType(Fields.required(message, MsgType))) {
        throw new Refusal(MsgType, InvalidMsgType, "FIX 4.4 has no such MsgType");
      }
      return;
    }
    checkStructure(message);
    for (int i = 0; i < message.getFieldCount(); i++) {
      checkTag(type, message.tagAt(i));
      checkValue(message.tagAt(i), message.valueAt(i));
    }
  }

  private static void checkStructure(FIXMessage message) throws Refusal {
    boolean isInBody = false;
    int at = 0;
    while (at < message.getFieldCount()) {
      int tag = message.tagAt(at);
      // User-defined tags may belong to groups or headers of the counterparty's own.
      if (Fix44Dictionary.isStandard(tag)) {
        if (message.indexOf(tag) < at) {
          throw new Refusal(tag, TagAppearsMoreThanOnce, "tag " + tag + " appears more than once");
        }
        if (isInBody && Fix44Dictionary.isHeader(tag)) {
          throw new Refusal(
              tag, TagSpecifiedOutOfRequiredOrder, "tag " + tag + " must precede the body");
        }
        isInBody = !Fix44Dictionary.isHeader(tag);
      }
      at = after(message, at);
    }
  }

  /**
   * Returns the index after a field. If the field starts a group, checks and passes its entries.
   */
  private static int after(FIXMessage message, int index) throws Refusal {
    int group = message.tagAt(index);
    int at = index + 1;
    if (!Fix44Dictionary.isGroup(group)) {
      return at;
    }
    int entries = 0;
    int previous = Integer.MAX_VALUE;
    for (; at < message.getFieldCount(); at = after(message, at)) {
      int tag = message.tagAt(at);
      if (!Fix44Dictionary.isStandard(tag)) {
        continue;
      }
      int position = Fix44Dictionary.positionIn(group, tag);
      if (position < 0) {
        break;
      }
      if (position == 0) {
        entries++;
      } else if (position <= previous) {
        throw new Refusal(
            tag,
            RepeatingGroupFieldsOutOfOrder,
            "tag " + tag + " is out of order in group " + group);
      }
      previous = position;
    }
    FIXValue count = message.valueAt(index);
    checkValue(group, count);
    if (count.asInt() != entries) {
      throw new Refusal(
          group,
          IncorrectNumInGroupCountForRepeatingGroup,
          "tag " + group + " is " + count + ", but its entries number " + entries);
    }
    return at;
  }

  private static void checkTag(char type, int tag) throws Refusal {
    if (tag >= Fix44Dictionary.FIRST_USER_TAG || Fix44Dictionary.isHeader(tag)) {
      return;
    }
    if (!Fix44Dictionary.isStandard(tag)) {
      throw new Refusal(
          tag, InvalidTagNumber, "FIX 4.4 has no tag " + tag + ": user-defined tags start at 5000");
    }
    boolean isInBody =
        type == ResendRequest ? tag == BeginSeqNo || tag == EndSeqNo : tag == TestReqID;
    if (!isInBody && !Fields.isOrderRequest(type)) {
      throw new Refusal(tag, TagNotDefinedForThisMessageType, "this message has no tag " + tag);
    }
  }

  private static void checkValue(int tag, FIXValue value) throws Refusal {
    if (value.length() == 0) {
      throw new Refusal(tag, TagSpecifiedWithoutAValue, "tag " + tag + " is empty");
    }
    switch (Fix44Dictionary.format(tag)) {
      case CHARACTER -> checkCharacter(tag, value);
      case INTEGER -> checkNumber(tag, value, 0);
      case DECIMAL -> checkNumber(tag, value, 1);
      case DATE -> Timestamps.checkDate(tag, value);
      case TIMESTAMP -> Timestamps.checkTimestamp(tag, value);
      case TEXT -> {}
    }
  }

  private static void checkCharacter(int tag, FIXValue value) throws Refusal {
    if (value.length() > 1) {
      throw Fields.malformed(tag, value, "one character");
    }
    String values = Fix44Dictionary.values(tag);
    if (values != null && values.indexOf(value.charAt(0)) < 0) {
      throw new Refusal(
          tag,
          ValueIsIncorrect,
          "tag "
              + tag
              + " is "
              + Fields.text(value)
              + ": it must be one of the characters "
              + values);
    }
  }

  private static void checkNumber(int tag, FIXValue value, int maxPoints) throws Refusal {
    int signs = value.charAt(0) == '-' ? 1 : 0;
    int digits = 0;
    int points = 0;
    for (int i = signs; i < value.length(); i++) {
      char next = value.charAt(i);
      digits += next >= '0' && next <= '9' ? 1 : 0;
      points += next == '.' ? 1 : 0;
    }
    if (digits == 0 || points > maxPoints || signs + digits + points < value.length()) {
      throw Fields.malformed(tag, value, maxPoints == 0 ? "a whole number" : "a number");
    }
  }
}
