package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.News;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Headline;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NoLinesOfText;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigSendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossDupFlag;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossResend;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TransactTime;

import com.paritytrading.philadelphia.FIXMessage;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The latest losses of history (H1), and what each means for a counterparty. */
final class Losses {
  static final String HEADLINE = "HISTORY_LOST";

  /** Bounds the News for a session that has been away during many losses. */
  static final int MAX_LOSSES = 16;

  /**
   * A loss, with the range of the ExecIDs that the lost history can have used.
   *
   * @param previousNs the timestamp of this history's loss before it, or 0
   */
  private record Loss(long previousNs, long timestampNs, long firstExecId, long lastExecId) {}

  private final ArrayDeque<Loss> losses = new ArrayDeque<>();
  private final FixOutput output;

  Losses(FixOutput output) {
    this.output = output;
  }

  void add(long timestampNs, long firstExecId, long lastExecId) {
    // Sessions tell the losses apart by their time, which does not advance while a clock is behind.
    losses.add(
        new Loss(latestNs(), Math.max(timestampNs, latestNs() + 1), firstExecId, lastExecId));
    if (losses.size() > MAX_LOSSES) {
      losses.remove();
    }
  }

  boolean isEmpty() {
    return losses.isEmpty();
  }

  /** Returns the timestamp of the latest loss, or 0. */
  long latestNs() {
    return losses.isEmpty() ? 0 : losses.getLast().timestampNs;
  }

  /**
   * Sends a News message for each loss that is new to a session.
   *
   * @param lacksCopies whether it is a drop copy that only the lost history may have known
   */
  void report(FixSession session, boolean lacksCopies) {
    for (Loss loss : losses) {
      if (loss.timestampNs > session.recovery.reportedNs) {
        FIXMessage news = output.begin(News);
        news.addField(Headline).setString(HEADLINE);
        news.addField(NoLinesOfText).setInt(lacksCopies ? 3 : 2);
        output.text(
            "Any report with an ExecID from "
                + loss.firstExecId
                + " to "
                + loss.lastExecId
                + " is void, because the venue may have lost operations before "
                + time(loss.timestampNs)
                + ". No order from before then is live. Reconcile your orders.");
        output.text(withdrawal(loss));
        if (lacksCopies) {
          output.text("Your copies start with this Logon. You get no copy of an earlier report.");
        }
        output.send(session);
      }
    }
    session.recovery.reportedNs = latestNs();
  }

  /**
   * The lost history may have sent a News too, and have voided reports that this history keeps, as
   * when a newer backup replaces an older one.
   */
  private static String withdrawal(Loss loss) {
    return "This withdraws any earlier "
        + HEADLINE
        + " News"
        + (loss.previousNs == 0 ? "" : " that names a time after " + time(loss.previousNs))
        + ". Reports that only such a News declared void count again.";
  }

  private static Instant time(long timestampNs) {
    return Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(timestampNs));
  }

  /**
   * Returns whether a lost history may have accepted an order whose ClOrdID is unknown. That holds
   * for all orders from before the session's return, by the counterparty's numbers or clock.
   */
  boolean mayInclude(FixSession session, FIXMessage order) throws Refusal {
    if (losses.isEmpty()) {
      return false;
    }
    if (Fields.integer(order, MsgSeqNum) < session.recovery.returnedNumber) {
      return true; // even if the counterparty's clock was set back meanwhile
    }
    long returnedMs = session.recovery.returnedMs;
    long safeMs = Math.max(returnedMs, TimeUnit.NANOSECONDS.toMillis(latestNs()));
    long transactMs = Timestamps.epochMs(order, TransactTime);
    if ((Fields.isYes(order, PossDupFlag) && Timestamps.epochMs(order, OrigSendingTime) < safeMs)
        || (Fields.isYes(order, PossResend) && transactMs < safeMs)) {
      return true;
    }
    // The day's ClOrdIDs would have caught a repeat without a flag. Whole seconds are compared,
    // because the fields may differ in precision. A clock that was set back proves nothing.
    return transactMs / 1000 < returnedMs / 1000
        && Timestamps.epochMs(order, SendingTime) >= returnedMs
        && !session.ids.mayBeOfEarlierDay(transactMs + session.leadMs);
  }

  void write(LongConsumer out) {
    out.accept(losses.size());
    for (Loss loss : losses) {
      out.accept(loss.previousNs);
      out.accept(loss.timestampNs);
      out.accept(loss.firstExecId);
      out.accept(loss.lastExecId);
    }
  }

  void read(LongSupplier in) {
    for (long count = in.getAsLong(); count > 0; count--) {
      losses.add(new Loss(in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong()));
    }
  }

  void clear() {
    losses.clear();
  }
}
