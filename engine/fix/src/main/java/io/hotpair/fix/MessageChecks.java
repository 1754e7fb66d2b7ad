package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.CompIDProblem;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.SendingTimeAccuracyProblem;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Reject;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.SequenceReset;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigSendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a misaddressed, stale or invalid message before it has any effect, from service version
 * 5.
 */
final class MessageChecks {
  private final SessionRules rules;
  private final Rejections rejections;

  MessageChecks(SessionRules rules, Rejections rejections) {
    this.rules = rules;
    this.rejections = rejections;
  }

  /**
   * Returns whether a message goes on to {@link SessionRules}. Otherwise this method has responded.
   *
   * @param defect why the message could not be parsed to its end, or null
   */
  boolean admit(
      FixSession session,
      FIXMessage message,
      boolean isMisaddressed,
      @Nullable Refusal defect,
      long nowNs) {
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    if (sequence < 0) {
      return true; // a Reject could not refer to it, so it ends the session
    }
    boolean isInResetMode = Fields.isInResetMode(message);
    boolean isNext = sequence == session.next && !isInResetMode;
    try {
      FIXValue sender = message.valueOf(SenderCompID);
      if (isMisaddressed
          || (sender != null && sender.length() > 0 && !Fields.isEqual(sender, session.compId))) {
        throw new Refusal(
            0, CompIDProblem, "SenderCompID and TargetCompID must be those of the Logon");
      }
      // A message after a gap is checked later. If it were rejected here, its resend could trade.
      if (isNext
          || isInResetMode
          || (sequence < session.next && Fields.isYes(message, PossDupFlag))) {
        check(session, message, isNext, defect, nowNs);
      }
      return true;
    } catch (Refusal refusal) {
      boolean isFatal =
          refusal.reason() == CompIDProblem || refusal.reason() == SendingTimeAccuracyProblem;
      if (!isFatal && isHonoredDespiteFaults(Fields.type(message))) {
        return true;
      }
      session.next += isNext ? 1 : 0;
      rejections.reject(session, message, refusal);
      if (isFatal) {
        rules.logout(session, refusal.getMessage());
      }
      return false;
    }
  }

  /** Rejecting one of these would keep a gap or a session open, or start an exchange of Rejects. */
  private static boolean isHonoredDespiteFaults(char type) {
    return type == SequenceReset || type == Logout || type == Reject;
  }

  private static void check(
      FixSession session, FIXMessage message, boolean isNext, @Nullable Refusal defect, long nowNs)
      throws Refusal {
    if (defect != null) {
      throw defect;
    }
    long sentMs = session.policy.sendingTimeMs(message, nowNs, session.leadMs);
    if (Fields.isYes(message, PossDupFlag)) {
      // Whole seconds are compared, because the two fields may differ in precision.
      if (Timestamps.epochMs(message, OrigSendingTime) / 1000 > sentMs / 1000) {
        throw new Refusal(
            OrigSendingTime,
            SendingTimeAccuracyProblem,
            "OrigSendingTime is later than SendingTime");
      }
    }
    if (isNext) {
      Fields.required(message, SenderCompID);
      Fields.required(message, TargetCompID);
      MessageSyntax.check(message);
    }
  }

  /**
   * Notes when an order request was first sent, and returns whether it may have been processed
   * before the last reset. A counterparty that missed a reset would otherwise resend a whole day.
   */
  static boolean predatesReset(FixSession session, FIXMessage message) throws Refusal {
    boolean isResent = Fields.isYes(message, PossDupFlag);
    long firstSentMs = Timestamps.epochMs(message, isResent ? OrigSendingTime : SendingTime);
    session.lastRequestMs = Math.max(session.lastRequestMs, firstSentMs);
    return isResent
        && session.numbering.isReset()
        && firstSentMs <= session.lastRequestBeforeResetMs;
  }
}
