package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ExecutionReport;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logon;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.News;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelReject;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.TestRequest;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends a session's outputs to its counterparty, and serves ResendRequests one at a time. A resend
 * replaces session-level messages with gap fills.
 */
final class Deliveries implements OutputListener {
  private static final int MAX_REQUESTS = 64;

  /** The first and last MsgSeqNum of a ResendRequest. */
  private record Range(long from, long to) {}

  private final FixSender sender;
  private final LogonAnswer session;
  private final Numbering current;
  private final KeptMessages kept;
  private final Consumer<String> notices;
  private final ArrayDeque<Range> asked = new ArrayDeque<>();

  /** The last MsgSeqNum that has been sent for the first time. */
  private long sent;

  /** The newest output that has been read. Its epoch reveals a changed history after a seek. */
  private long newestOutput;

  private long newestEpoch;

  /** The next and the last MsgSeqNum of the current resend. The last is 0 if there is none. */
  private long resendNext;

  private long resendLast;

  /** The first MsgSeqNum of a gap fill that is still growing, or 0. */
  private long gapFrom;

  private boolean isLoggedOut;
  private boolean endsWithTestRequest;
  private boolean needsReceipt;
  private boolean hasStartedOver;
  private String gone;
  private String stopped;

  /** Creates the delivery state for one connection. Its first message is the Logon response. */
  Deliveries(FixSender sender, LogonAnswer session, Consumer<String> notices) {
    this.sender = sender;
    this.session = session;
    this.notices = notices;
    current = session.history().numbering();
    kept = session.history().kept();
    sent = current.messageOf(session.connection()) - 1;
    needsReceipt = session.history().firstUnconfirmed() > 0;
  }

  /** Returns whether the queue of ResendRequests is full. */
  boolean isFull() {
    return asked.size() >= MAX_REQUESTS;
  }

  /**
   * Queues a ResendRequest. An invalid range is ignored here, because the cluster rejects it.
   *
   * @param from the first MsgSeqNum
   * @param to the last MsgSeqNum, or 0 for all messages sent so far
   */
  void again(long from, long to) {
    noteStartOver(from);
    if (from >= 1 && from <= sent && (to == 0 || to >= from)) {
      asked.add(new Range(from, to == 0 ? sent : Math.min(to, sent)));
    }
  }

  /**
   * Queues what a Logon's NextExpectedMsgSeqNum asks for. A gap fill replaces the Logon response,
   * which the counterparty has received out of sequence.
   */
  void resumeAt(long expected) {
    if (expected >= 1 && expected <= sent) {
      noteStartOver(expected);
      asked.add(new Range(expected, sent + 1));
    }
  }

  private void noteStartOver(long from) {
    if (from == 1 && session.connection() > current.logon() && !hasStartedOver) {
      hasStartedOver = true;
      notices.accept(FixNotices.startedOver(sender.counterparty()));
    }
  }

  /** Returns the output number after which the subscriber should continue reading. */
  long next() {
    while (resendLast == 0 && !asked.isEmpty() && hasAnsweredLogon() && !isLoggedOut()) {
      fillGap(sent + 1);
      Range range = asked.poll();
      resendNext = range.from;
      resendLast = range.to;
      if (resendNext <= kept.last() && resendLast > kept.last()) {
        asked.addFirst(new Range(kept.last() + 1, resendLast));
        resendLast = kept.last();
      }
      Numbering numbering = numbering();
      if (resendNext <= numbering.first() && numbering.isReset()) {
        // The Logon response is not worth a seek, and no output has one of the numbers before it.
        resendLast = Math.max(resendLast, numbering.first());
        skipTo(numbering.first());
      }
    }
    return numbering().outputOf(wanted()) - 1;
  }

  /** Returns the numbering of the wanted message. A resend never spans both. */
  private Numbering numbering() {
    return isResendingKept() ? kept.numbering() : current;
  }

  private boolean isResendingKept() {
    return resendLast != 0 && resendLast <= kept.last();
  }

  private long wanted() {
    return resendLast == 0 ? sent + 1 : resendNext;
  }

  /** Returns the epoch of the output with the given number, or 0 if the epoch is unknown. */
  long epochOf(long number) {
    return number == newestOutput ? newestEpoch : 0;
  }

  @Override
  public void onOutput(Output output) {
    long message = wanted();
    if (output.number() != numbering().outputOf(message) || stopped != null || isLoggedOut()) {
      return;
    }
    char type = (char) output.buffer().getByte(output.offset() + 3);
    if (type == Logon && output.number() > session.connection()) {
      stopped = "it has logged on again";
      return;
    }
    if (output.number() > newestOutput) {
      newestOutput = output.number();
      newestEpoch = output.epoch();
    }
    if (isSkipped(message, type)) {
      needsReceipt |= type == TestRequest; // the counterparty will never answer it
      skipTo(message);
    } else {
      if (type == News && resendLast == 0) {
        notices.accept(FixNotices.historyLost(sender.counterparty()));
      }
      send(message, output);
      needsReceipt |= !Fields.isSessionLayer(type);
      isLoggedOut = type == Logout;
      if (!isLoggedOut) {
        endsWithTestRequest = type == TestRequest;
      }
    }
  }

  private boolean isSkipped(long message, char type) {
    boolean isCarried = numbering().isCarried(message);
    if (isCarried && (!kept.exist() || isResendingKept())) {
      // After a reset, the RefSeqNum of an old rejection would refer to one of the new messages.
      return type != ExecutionReport && type != OrderCancelReject && type != News;
    }
    return (isCarried || resendLast != 0) && Fields.isSessionLayer(type);
  }

  private void send(long message, Output output) {
    fillGap(message);
    boolean isPossResend = output.number() <= numbering().lastSent();
    if (resendLast == 0) {
      sender.send(message, isPossResend, output.buffer(), output.offset(), output.length());
    } else {
      long originalMs = TimeUnit.NANOSECONDS.toMillis(output.timestampNs());
      sender.resend(
          message, isPossResend, originalMs, output.buffer(), output.offset(), output.length());
    }
    advanceTo(message);
  }

  /** Replaces the wanted messages up to this one with a gap fill. */
  private void skipTo(long message) {
    if (gapFrom == 0) {
      gapFrom = wanted();
    }
    advanceTo(message);
  }

  private void advanceTo(long message) {
    if (message == (resendLast == 0 ? current.lastCarriedMessage() : resendLast)) {
      fillGap(message + 1);
    }
    if (resendLast == 0) {
      sent = message;
    } else {
      resendNext = message + 1;
      if (message == resendLast) {
        resendLast = 0;
      }
    }
  }

  private void fillGap(long next) {
    if (gapFrom != 0) {
      sender.fillGap(gapFrom, next);
      gapFrom = 0;
    }
  }

  @Override
  public boolean onGone(long from, long to) {
    Numbering numbering = numbering();
    long first = wanted();
    if (from != numbering.outputOf(first) || stopped != null || isLoggedOut()) {
      return true;
    }
    long last = Math.min(first + to - from, resendLast == 0 ? Long.MAX_VALUE : resendLast);
    if (numbering.isCarried(first)) {
      last = Math.min(last, numbering.lastCarriedMessage());
      notices.accept(
          FixNotices.reportsExpired(
              sender.counterparty(), session.owner(), from, numbering.outputOf(last)));
      skipTo(last);
    } else if (resendLast == 0) {
      stopped = "its next messages are no longer kept"; // its next Logon finds the gap
    } else if (numbering.outputOf(last) < session.connection()
        && session.history().hasNoReportIn(from, numbering.outputOf(last))) {
      skipTo(last);
    } else {
      fillGap(first);
      last = numbering.messageOf(to);
      gone = "messages " + first + " to " + last + " are no longer kept; continue at " + (last + 1);
      notices.accept(FixNotices.reportsExpired(sender.counterparty(), session.owner(), from, to));
      resendLast = 0;
    }
    return true;
  }

  @Override
  public void onStopped(String reason) {
    stopped = reason;
  }

  /** Returns whether the Logon response has been passed to the sender. */
  boolean hasAnsweredLogon() {
    return sent >= current.messageOf(session.connection());
  }

  /** Returns whether a Logout has been passed to the sender. */
  boolean isLoggedOut() {
    return isLoggedOut;
  }

  /** Returns whether the last message, apart from a Logout, was a TestRequest. */
  boolean endsWithTestRequest() {
    return endsWithTestRequest;
  }

  /** Returns whether the counterparty has reports that no TestRequest has followed yet. */
  boolean needsReceipt() {
    return needsReceipt;
  }

  void onReceiptRequested() {
    needsReceipt = false;
  }

  /** Returns a description of requested messages that are no longer retained, or null. */
  String gone() {
    return gone;
  }

  /** Returns the reason why delivery has stopped, or null if delivery continues. */
  String stopped() {
    return stopped;
  }
}
