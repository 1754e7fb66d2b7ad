package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.BusinessMessageReject;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Reject;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BusinessRejectReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.DeliverToCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.DeliverToLocationID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.DeliverToSubID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OnBehalfOfCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OnBehalfOfLocationID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OnBehalfOfSubID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefMsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefTagID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SessionRejectReason;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;

/** Publishes Rejects and BusinessMessageRejects. */
final class Rejections {
  private final FixOutput output;
  private boolean hasResets;

  Rejections(FixOutput output) {
    this.output = output;
  }

  /** Sets whether service version 5 applies. */
  void resets(boolean isInForce) {
    hasResets = isInForce;
  }

  void reject(FixSession session, FIXMessage message, Refusal refusal) {
    FIXValue type = message.getMsgType();
    FIXMessage reject = begin(Reject, message);
    if (refusal.tag() != 0) {
      reject.addField(RefTagID).setInt(refusal.tag());
    }
    if (type != null && !(hasResets && type.length() == 0)) {
      reject.addField(RefMsgType).setString(type);
    }
    reject.addField(SessionRejectReason).setInt(refusal.reason());
    output.text(refusal.getMessage());
    output.send(session);
  }

  /** Rejects a valid application message, with a BusinessRejectReason. */
  void refuse(FixSession session, FIXMessage message, int reason, String text) {
    FIXMessage reject = begin(BusinessMessageReject, message);
    output.quote(RefMsgType, message.getMsgType());
    reject.addField(BusinessRejectReason).setInt(reason);
    output.text(text);
    output.send(session);
  }

  private FIXMessage begin(char type, FIXMessage message) {
    FIXMessage reject = output.begin(type);
    for (int i = 0; hasResets && i < message.getFieldCount(); i++) {
      int tag = reverseRoute(message.tagAt(i));
      if (tag != 0 && message.valueAt(i).length() > 0 && reject.valueOf(tag) == null) {
        reject.addField(tag).setString(message.valueAt(i));
      }
    }
    reject.addField(RefSeqNum).setInt(Fields.integerOrNone(message, MsgSeqNum));
    return reject;
  }

  /** Returns the tag that routes a response back to a third party, or 0 for any other tag. */
  private static int reverseRoute(int tag) {
    return switch (tag) {
      case OnBehalfOfCompID -> DeliverToCompID;
      case OnBehalfOfSubID -> DeliverToSubID;
      case OnBehalfOfLocationID -> DeliverToLocationID;
      case DeliverToCompID -> OnBehalfOfCompID;
      case DeliverToSubID -> OnBehalfOfSubID;
      case DeliverToLocationID -> OnBehalfOfLocationID;
      default -> 0;
    };
  }
}
