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
import static com.paritytrading.philadelphia.fix44.FIX44Tags.HeartBtInt;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NextExpectedMsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ResetSeqNumFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TestReqID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.util.regex.Pattern;

/**
 * The replicated part of the FIX session layer. It checks incoming sequence numbers and responds to
 * session-level messages. The gateway serves resends by itself, from the retained outputs.
 */
final class SessionRules {
  /** Starts a TestReqID that names the last report before it. The answer confirms the reports. */
  private static final String RECEIPT = "reports-";

  private static final Pattern OUTPUT_NUMBER = Pattern.compile("\\d{1,18}");

  private final FixOutput output;
  private final Losses losses;
  private boolean isFix44;
  private boolean hasResets;
  private boolean readsNextExpected;
  private boolean onlyFillsUseNumbers;

  SessionRules(FixOutput output, Losses losses) {
    this.losses = losses;
    this.output = output;
  }

  /** Sets whether FIX 4.4 behavior applies, instead of that of service versions 1 and 2. */
  void fix44(boolean isInForce) {
    isFix44 = isInForce;
  }

  /** Sets whether service version 5 applies. */
  void resets(boolean isInForce) {
    hasResets = isInForce;
  }

  /** Sets whether service version 6 applies. */
  void nextExpected(boolean isInForce) {
    readsNextExpected = isInForce;
  }

  /** Sets whether service version 7 applies. */
  void onlyFillsUseNumbers(boolean isInForce) {
    onlyFillsUseNumbers = isInForce;
  }

  /** Returns whether a Logon takes the place of a ResendRequest, in both directions. */
  boolean hasNextExpected(FIXMessage logon) {
    return readsNextExpected && logon.valueOf(NextExpectedMsgSeqNum) != null;
  }

  /** Returns why the service versions before 5 refuse a Logon, or null if they accept it. */
  String whyRefused(FixSession session, FIXMessage message) {
    String problem = whyUnsupported(message);
    if (problem != null) {
      return problem;
    }
    if (Fields.isYes(message, ResetSeqNumFlag)) {
      return "ResetSeqNumFlag: numbers go on here, the next one is " + session.next;
    }
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    return sequence < session.next ? tooLow(session, sequence) : null;
  }

  /** Returns why a Logon's heartbeat interval or encryption is unacceptable, or null. */
  String whyUnsupported(FIXMessage message) {
    int leastHeartbeat = isFix44 ? 0 : 1;
    if (Fields.integerOrNone(message, HeartBtInt) < leastHeartbeat) {
      return "HeartBtInt must be " + leastHeartbeat + " or more, in seconds";
    }
    if (isFix44 && Fields.integerOrNone(message, EncryptMethod) > 0) {
      return "EncryptMethod must be 0: there is no encryption here";
    }
    return null;
  }

  /**
   * Accepts a Logon and publishes the response.
   *
   * @return the output number of the response, or 0 if the cluster cannot publish outputs yet
   */
  long logon(FixSession session, FIXMessage message) {
    FIXMessage logon = output.begin(Logon);
    logon.addField(EncryptMethod).setInt(0);
    logon.addField(HeartBtInt).setInt(Fields.integerOrNone(message, HeartBtInt));
    if (Fields.isYes(message, ResetSeqNumFlag)) {
      logon.addField(ResetSeqNumFlag).setBoolean(true);
    }
    boolean isInSequence = Fields.integerOrNone(message, MsgSeqNum) == session.next;
    if (hasNextExpected(message)) {
      logon.addField(NextExpectedMsgSeqNum).setInt(session.next + (isInSequence ? 1 : 0));
    }
    long number = output.send(session);
    if (number == 0) {
      return 0;
    }
    if (isInSequence) {
      session.next++;
    } else if (!hasNextExpected(message)) {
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
    boolean isInResetMode = Fields.isInResetMode(message);
    long lowest = hasResets && isInResetMode ? 0 : 1;
    if (sequence < lowest || sender == null || !Fields.isEqual(sender, session.compId)) {
      logout(session, "MsgSeqNum or SenderCompID is missing or wrong");
      return false;
    }
    if (isInResetMode) {
      reset(session, message);
      return false;
    }
    if (onlyFillsUseNumbers && Fields.isEmptyGapFill(message)) {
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
      case Logout -> onLogout(session);
      case ResendRequest -> checkRange(message);
      case Heartbeat -> confirm(session, message);
      case Reject, Logon -> {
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
    if (onlyFillsUseNumbers) {
      session.next = sequence; // if it is rejected, the message with this number is still to come
    }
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

  static String tooLow(FixSession session, long sequence) {
    return "MsgSeqNum too low, expecting " + session.next + " but received " + sequence;
  }

  /** Publishes a Logout. The gateway closes the connection after sending it. */
  long logout(FixSession session, String text) {
    if (hasResets) {
      session.isLoggedOn = false;
    }
    output.begin(Logout);
    output.text(text);
    return output.send(session);
  }

  void heartbeat(FixSession session) {
    output.begin(Heartbeat);
    output.send(session);
  }

  void testRequest(FixSession session) {
    boolean isConfirming = hasResets && session.receipts.hasUnconfirmed();
    output
        .begin(TestRequest)
        .addField(TestReqID)
        .setString(isConfirming ? receiptPrefix() + session.receipts.lastReport : "still there?");
    output.send(session);
  }

  /**
   * An engine may drop its queue of reports when it logs out, so its Logout confirms nothing. It
   * can still answer a TestRequest that precedes the reply.
   */
  private void onLogout(FixSession session) {
    if (session.isResetting && session.receipts.hasUnconfirmed()) {
      testRequest(session);
    }
    logout(session, "until next time");
  }

  /** Ignores everything except the answer to a TestRequest (F1). */
  void onMessageAfterLogout(FixSession session, FIXMessage message) {
    boolean isNextHeartbeat =
        Fields.type(message) == Heartbeat
            && Fields.integerOrNone(message, MsgSeqNum) == session.next;
    if (isNextHeartbeat && confirm(session, message)) {
      session.next++;
    }
  }

  /** Returns whether a Heartbeat confirms reports. */
  private boolean confirm(FixSession session, FIXMessage heartbeat) {
    FIXValue id = heartbeat.valueOf(TestReqID);
    String text = hasResets && id != null ? Fields.text(id) : "";
    String prefix = receiptPrefix();
    String number = text.startsWith(prefix) ? text.substring(prefix.length()) : "";
    boolean isReceipt = OUTPUT_NUMBER.matcher(number).matches();
    if (isReceipt) {
      session.receipts.confirm(Long.parseLong(number));
      session.recovery.onReceipt();
    }
    return isReceipt;
  }

  /** Output numbers are reused after a loss, so an answer from the lost history must not fit. */
  private String receiptPrefix() {
    return losses.isEmpty() ? RECEIPT : RECEIPT + losses.latestNs() + "-";
  }
}
