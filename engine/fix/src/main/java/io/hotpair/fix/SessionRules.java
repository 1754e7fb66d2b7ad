package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Heartbeat;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logon;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Reject;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ResendRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.SequenceReset;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.TestRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BeginSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EncryptMethod;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EndSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.GapFillFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.HeartBtInt;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefMsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefTagID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ResetSeqNumFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SessionRejectReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TestReqID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;

/**
 * The replicated part of the FIX session layer. It checks incoming sequence numbers and responds to
 * session-level messages. The gateway serves resends by itself, from the retained outputs.
 */
final class SessionRules {
  private final FixOutput output;
  private boolean isFix44;

  SessionRules(FixOutput output) {
    this.output = output;
  }

  /** Sets whether FIX 4.4 behavior applies, instead of that of service versions 1 and 2. */
  void fix44(boolean isInForce) {
    isFix44 = isInForce;
  }

  /** Returns the reason for refusing a Logon, or null if the Logon is acceptable. */
  String whyRefused(FixSession session, FIXMessage message) {
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    int leastHeartbeat = isFix44 ? 0 : 1;
    if (Fields.integerOrNone(message, HeartBtInt) < leastHeartbeat) {
      return "HeartBtInt must be " + leastHeartbeat + " or more, in seconds";
    }
    if (isFix44 && Fields.integerOrNone(message, EncryptMethod) > 0) {
      return "EncryptMethod must be 0: there is no encryption here";
    }
    if (Fields.isYes(message, ResetSeqNumFlag)) {
      return "ResetSeqNumFlag: numbers go on here, the next one is " + session.next;
    }
    return sequence < session.next ? tooLow(session, sequence) : null;
  }

  /**
   * Accepts a Logon and publishes the response.
   *
   * @return the MsgSeqNum of the response, or 0 if the cluster cannot publish outputs yet
   */
  long logon(FixSession session, FIXMessage message) {
    FIXMessage logon = output.begin(Logon);
    logon.addField(EncryptMethod).setInt(0);
    logon.addField(HeartBtInt).setInt(Fields.integerOrNone(message, HeartBtInt));
    long number = output.send(session);
    if (number == 0) {
      return 0;
    }
    if (Fields.integerOrNone(message, MsgSeqNum) == session.next) {
      session.next++;
    } else {
      requestResend(session);
    }
    return number;
  }

  /**
   * Checks a message's MsgSeqNum, and handles the message if it is a session-level message.
   *
   * @return true if the message is next in sequence and is an application message
   */
  boolean onMessageInSequence(FixSession session, FIXMessage message) throws Refusal {
    char type = Fields.type(message);
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    FIXValue sender = message.valueOf(SenderCompID);
    if (sequence < 1 || sender == null || !sender.contentEquals(session.compId)) {
      logout(session, "MsgSeqNum or SenderCompID is missing or wrong");
      return false;
    }
    if (type == SequenceReset && !Fields.isYes(message, GapFillFlag)) {
      reset(session, message);
      return false;
    }
    if (sequence != session.next) {
      if (sequence > session.next) {
        requestResend(session);
      } else if (!Fields.isYes(message, PossDupFlag)) {
        logout(session, tooLow(session, sequence));
      }
      return false;
    }
    session.next++;
    switch (type) {
      case SequenceReset -> fillGap(session, message, sequence);
      case TestRequest -> {
        FIXValue id = Fields.required(message, TestReqID);
        output.begin(Heartbeat).addField(TestReqID).setString(id);
        output.send(session);
      }
      case Logout -> logout(session, "until next time");
      case ResendRequest -> checkRange(message);
      case Heartbeat, Reject, Logon -> {
        // These messages need no response.
      }
      default -> {
        return true;
      }
    }
    return false;
  }

  private static void reset(FixSession session, FIXMessage message) throws Refusal {
    long next = Fields.integer(message, NewSeqNo);
    if (next < session.next) {
      throw new Refusal(
          NewSeqNo, ValueIsIncorrect, "NewSeqNo is " + next + ", but " + session.next + " is next");
    }
    session.next = next;
  }

  private void fillGap(FixSession session, FIXMessage message, long sequence) throws Refusal {
    long next = Fields.integer(message, NewSeqNo);
    if (isFix44 && next <= sequence) {
      throw new Refusal(
          NewSeqNo,
          ValueIsIncorrect,
          "NewSeqNo is " + next + ", but must be above MsgSeqNum, which is " + sequence);
    }
    session.next = Math.max(session.next, next);
  }

  /**
   * Validates the range of a ResendRequest. The gateway resends the messages from retained outputs.
   */
  private void checkRange(FIXMessage message) throws Refusal {
    if (!isFix44) {
      return;
    }
    long begin = Fields.integer(message, BeginSeqNo);
    long end = Fields.integer(message, EndSeqNo);
    if (begin < 1) {
      throw new Refusal(BeginSeqNo, ValueIsIncorrect, "BeginSeqNo must be 1 or more");
    }
    if (end != 0 && end < begin) {
      throw new Refusal(EndSeqNo, ValueIsIncorrect, "EndSeqNo must be 0, or BeginSeqNo or more");
    }
  }

  /** Sends a ResendRequest for the first missing message and all later messages. */
  private void requestResend(FixSession session) {
    FIXMessage request = output.begin(ResendRequest);
    request.addField(BeginSeqNo).setInt(session.next);
    request.addField(EndSeqNo).setInt(0);
    output.send(session);
  }

  private static String tooLow(FixSession session, long sequence) {
    return "MsgSeqNum too low, expecting " + session.next + " but received " + sequence;
  }

  /** Publishes a Logout. The gateway closes the connection after sending it. */
  long logout(FixSession session, String text) {
    output.begin(Logout);
    output.text(text);
    return output.send(session);
  }

  void heartbeat(FixSession session) {
    output.begin(Heartbeat);
    output.send(session);
  }

  void testRequest(FixSession session) {
    output.begin(TestRequest).addField(TestReqID).setString("still there?");
    output.send(session);
  }

  void reject(FixSession session, FIXMessage message, Refusal refusal) {
    FIXValue type = message.getMsgType();
    FIXMessage reject = output.begin(Reject);
    reject.addField(RefSeqNum).setInt(Fields.integerOrNone(message, MsgSeqNum));
    if (refusal.tag() != 0) {
      reject.addField(RefTagID).setInt(refusal.tag());
    }
    if (type != null) {
      reject.addField(RefMsgType).setString(type);
    }
    reject.addField(SessionRejectReason).setInt(refusal.reason());
    output.text(refusal.getMessage());
    output.send(session);
  }
}
