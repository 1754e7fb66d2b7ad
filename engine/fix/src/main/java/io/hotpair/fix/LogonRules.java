package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NextExpectedMsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ResetSeqNumFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Accepts or refuses Logons, and renumbers messages after a reset (F1) or a loss (H1). */
final class LogonRules {
  /**
   * A Logon with what its gateway has added.
   *
   * @param policy null if the gateway is too old to reset
   * @param canRecover whether the gateway can number a {@link Recovery}
   * @param isTimeConfirmed whether the SendingTime agrees with the gateway's clock
   */
  record Attempt(
      FIXMessage message,
      boolean isDropCopy,
      @Nullable SessionPolicy policy,
      boolean canRecover,
      boolean isTimeConfirmed,
      TradingDays days,
      long nowNs) {}

  static final String EXPECTS_TOO_MUCH = "NextExpectedMsgSeqNum too high";

  private final FixSessions sessions;
  private final SessionRules rules;
  private final Losses losses;

  LogonRules(FixSessions sessions, SessionRules rules, Losses losses) {
    this.losses = losses;
    this.sessions = sessions;
    this.rules = rules;
  }

  /** Returns null if the cluster cannot publish outputs yet. */
  @Nullable LogonAnswer onLogon(FixSession session, Attempt logon) {
    SessionPolicy policy = logon.policy == null ? session.policy : logon.policy;
    boolean isRequested = Fields.isYes(logon.message, ResetSeqNumFlag);
    long sequence = Fields.integerOrNone(logon.message, MsgSeqNum);
    long leadMs =
        logon.isTimeConfirmed
            ? policy.leadMs(
                Timestamps.epochMsOr(logon.message, SendingTime, Long.MAX_VALUE), logon.nowNs)
            : 0;
    long trueNs = logon.nowNs - TimeUnit.MILLISECONDS.toNanos(leadMs);
    if (session.connection == 0) {
      session.logonNs = trueNs; // the counterparty also counts the Logout that refuses it
      if (!losses.isEmpty() && (sequence != 1 || isRequested || policy.resetsDaily())) {
        // Its earlier Logons may all be lost.
        session.recovery.onLoss(session.numbering, session.lastOutput + 1);
      } else {
        session.recovery.reportedNs = losses.latestNs();
      }
    }
    if (!logon.canRecover && needsRecoveringGateway(session)) {
      return refuseWithoutOutput(
          session, "this gateway cannot resume after lost operations: use an upgraded gateway");
    }
    if (logon.policy == null
        && (isRequested || policy.resetsDaily() || session.numbering.isReset())) {
      return refuse(
          session, logon, "this gateway cannot reset sequence numbers: use an upgraded gateway");
    }
    long sentMs;
    try {
      sentMs = policy.sendingTimeMs(logon.message, logon.nowNs, leadMs);
    } catch (Refusal refusal) {
      return refuse(session, logon, refusal.getMessage());
    }
    String problem = whyInvalid(logon.message, isRequested);
    if (problem != null) {
      return refuse(session, logon, problem);
    }
    // The last Logon's clock may have been as wrong as the cluster's. No stall lasts that long.
    boolean isCorrected =
        session.leadMs == 0
            && leadMs > TimeUnit.SECONDS.toMillis(SessionPolicy.INITIAL.toleranceS());
    if ((isRequested || session.numbering.isReset())
        && session.isLoggedOn
        && policy.toleranceS() > 0
        && sentMs < session.logonSentMs
        && !isCorrected) {
      // A stalled gateway must not displace a later connection, and a reset hides its low number.
      return refuse(session, logon, "a Logon with a later SendingTime has been accepted");
    }
    boolean isNewDay = session.logonNs < logon.days.startNs(trueNs);
    boolean isReset = isRequested || (policy.resetsDaily() && isNewDay);
    if (!isReset && sequence < session.next) {
      session.lowLogons++;
      return refuse(session, logon, SessionRules.tooLow(session, sequence));
    }
    String ahead =
        isRequested || isRecovering(session) ? null : whyAhead(session, logon.message, isReset);
    if (ahead != null) {
      // An output would raise our number with each retry, until it hides the difference.
      return refuseWithoutOutput(session, ahead);
    }
    session.policy = policy;
    session.isResetting |= isRequested || policy.resetsDaily();
    session.logonSentMs = sentMs;
    session.leadMs = leadMs;
    return accept(session, logon, isReset);
  }

  private static boolean isRecovering(FixSession session) {
    return session.recovery.state() != Recovery.State.AGREED;
  }

  private static boolean needsRecoveringGateway(FixSession session) {
    return isRecovering(session)
        || session.recovery.kept().exist()
        || session.numbering.first() > 1;
  }

  /**
   * Ends every connection, because a gateway may have kept it, and may still offer messages that
   * the lost history has processed.
   */
  void onLoss() {
    for (FixSession session : sessions.all()) {
      long number = rules.logout(session, "the venue may have lost operations: log on again");
      session.receipts.onLoss(number);
      session.recovery.onLoss(session.numbering, number);
    }
  }

  /** Handles a Logon on an open connection. It must not revive a connection that has ended. */
  @Nullable LogonAnswer onReset(
      FixSession session, long connection, FIXMessage message, long nowNs) {
    if (!session.isLoggedOn || session.connection != connection) {
      return refuseWithoutOutput(session, "this connection has been logged out");
    }
    boolean isTimeConfirmed = session.leadMs > 0; // by the Logon that has opened the connection
    TradingDays days = session.ids.days();
    return onLogon(
        session,
        new Attempt(
            message, session.isDropCopy, session.policy, true, isTimeConfirmed, days, nowNs));
  }

  private @Nullable String whyInvalid(FIXMessage message, boolean isResetRequested) {
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    FIXValue flag = message.valueOf(ResetSeqNumFlag);
    if (sequence < 1) {
      return "MsgSeqNum must be 1 or more";
    }
    if (isResetRequested && sequence != 1) {
      return "MsgSeqNum must be 1 with ResetSeqNumFlag";
    }
    if (flag != null && !isResetRequested && !flag.contentEquals('N')) {
      return "ResetSeqNumFlag must be Y or N";
    }
    if (rules.hasNextExpected(message)
        && Fields.integerOrNone(message, NextExpectedMsgSeqNum) < 1) {
      return "NextExpectedMsgSeqNum must be 1 or more";
    }
    return rules.whyUnsupported(message);
  }

  /** Returns a refusal if the counterparty has messages that were never sent, otherwise null. */
  private @Nullable String whyAhead(FixSession session, FIXMessage logon, boolean isReset) {
    if (!rules.hasNextExpected(logon) || (!isReset && session.lastOutput == FixSession.UNKNOWN)) {
      return null;
    }
    long expected = Fields.integerOrNone(logon, NextExpectedMsgSeqNum);
    long next = isReset ? 1 : session.numbering.messageOf(session.lastOutput + 1);
    return expected > next
        ? EXPECTS_TOO_MUCH + ", expecting at most " + next + " but received " + expected
        : null;
  }

  private @Nullable LogonAnswer accept(FixSession session, Attempt logon, boolean isReset) {
    if (isReset) {
      session.next = 1;
    }
    long number = rules.logon(session, logon.message);
    if (number == 0) {
      return null;
    }
    boolean isReturning = session.recovery.state() == Recovery.State.AWAY;
    renumber(session, logon.message, number, isReset);
    if (isReset) {
      session.lastRequestMs = Math.min(session.lastRequestMs, session.logonSentMs);
      session.lastRequestBeforeResetMs = session.lastRequestMs;
    }
    boolean isNewDropCopy = logon.isDropCopy && !session.isDropCopy;
    if (isNewDropCopy) {
      sessions.copies(session);
      sessions.sortCopies();
    }
    long lowLogons = isReset ? 0 : session.lowLogons;
    session.lowLogons = 0;
    session.logonNs = logon.nowNs - TimeUnit.MILLISECONDS.toNanos(session.leadMs);
    session.ids.follow(logon.days, logon.nowNs);
    long sequence = Fields.integerOrNone(logon.message, MsgSeqNum);
    // A Logon with too high a number must not block the orders of a corrected one.
    session.recovery.returnedNumber =
        isReset ? 0 : Math.min(session.recovery.returnedNumber, sequence);
    if (isReturning) {
      session.recovery.returnedMs = session.logonSentMs;
      session.recovery.returnedNumber = sequence;
      session.ids.onLoss(losses.latestNs());
      // Like a report during the absence, the News must not hide that the absence had no other.
      losses.report(session, isNewDropCopy);
    }
    session.receipts.lastSent = session.receipts.lastReport;
    session.isLoggedOn = true;
    if (isRecovering(session)) {
      rules.testRequest(session); // its answer ends the recovery
    }
    return connect(session, logon, number, lowLogons);
  }

  /** Starts a new numbering with the Logon response, if a reset or a recovery needs one. */
  private static void renumber(
      FixSession session, FIXMessage logon, long response, boolean isReset) {
    Recovery recovery = session.recovery;
    boolean isRecovering = isRecovering(session);
    if (!isReset && !isRecovering) {
      return;
    }
    // Low numbers suggest a reset that is lost.
    if (isReset || session.lowLogons > 0) {
      recovery.onReset();
    }
    long first = isReset ? 1 : session.numbering.messageOf(response);
    if (isRecovering) {
      boolean isRequested = Fields.isYes(logon, ResetSeqNumFlag);
      first =
          recovery.propose(
              first, isRequested ? 1 : Fields.integerOrNone(logon, NextExpectedMsgSeqNum));
    }
    session.numbering = session.receipts.numberingFrom(response, recovery.kept()).startingAt(first);
  }

  private @Nullable LogonAnswer refuse(FixSession session, Attempt logon, String reason) {
    if (session.isLoggedOn || (logon.policy == null && session.numbering.isReset())) {
      // An output would end the logged-on connection, or an older gateway would misnumber it.
      return refuseWithoutOutput(session, reason);
    }
    long number = rules.logout(session, reason);
    return number == 0 ? null : connect(session, logon, number, 0);
  }

  private static LogonAnswer refuseWithoutOutput(FixSession session, String reason) {
    return new LogonAnswer(
        session.owner, session.numbering.messageOf(session.connection), session.next, reason);
  }

  private static LogonAnswer connect(
      FixSession session, Attempt logon, long number, long lowLogons) {
    session.connection = number;
    Receipts receipts = session.receipts;
    SessionHistory history =
        logon.policy == null
            ? SessionHistory.UNKNOWN
            : new SessionHistory(
                session.numbering,
                receipts.quietAfter,
                receipts.quietBefore,
                receipts.firstUnconfirmed,
                receipts.lastReport,
                lowLogons,
                session.recovery.kept());
    return new LogonAnswer(session.owner, number, session.next, "", history);
  }

  /**
   * Handles a Logon as the service versions before 5 did. Existing journals depend on every detail.
   */
  @Nullable LogonAnswer onLogonWithoutResets(FixSession session, Attempt logon, boolean isFix44) {
    String refusal = rules.whyRefused(session, logon.message);
    if (refusal != null && isFix44 && session.isLoggedOn) {
      return new LogonAnswer(session.owner, session.connection, session.next, refusal);
    }
    long number =
        refusal == null ? rules.logon(session, logon.message) : rules.logout(session, refusal);
    if (number == 0) {
      return null;
    }
    if (logon.isDropCopy) {
      sessions.copies(session);
    }
    session.connection = number;
    if (isFix44) {
      session.isLoggedOn = refusal == null;
      session.ids.follow(logon.days, logon.nowNs);
    }
    return new LogonAnswer(session.owner, number, session.next);
  }
}
