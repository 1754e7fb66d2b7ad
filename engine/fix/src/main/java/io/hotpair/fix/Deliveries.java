package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Heartbeat;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logon;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ResendRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.TestRequest;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Sends a session's outputs to its counterparty: each as it comes, and again what it asks for, one
 * request after the other. Of these, what the session layer said is skipped with gap fills.
 */
final class Deliveries implements OutputListener {
  private static final int MOST_REQUESTS = 64;

  /** A ResendRequest: its first and its last number. */
  private record Range(long from, long to) {}

  private final FixSender sender;
  private final long connection;
  private final ArrayDeque<Range> asked = new ArrayDeque<>();
  private long sent;
  private long sentEpoch;

  /** What is being sent again; null if nothing is. */
  private Range again;

  private long gapFrom;
  private boolean isLoggedOut;
  private String gone;
  private String stopped;

  /**
   * Creates it.
   *
   * @param sender writes.
   * @param connection number of the message that answers the Logon, and the first one here.
   */
  Deliveries(FixSender sender, long connection) {
    this.sender = sender;
    this.connection = connection;
    sent = connection - 1;
  }

  /** Whether so much is asked for that no further request can be taken now. */
  boolean isFull() {
    return asked.size() >= MOST_REQUESTS;
  }

  /**
   * The counterparty asks for messages. What cannot be meant is refused by the pair.
   *
   * @param from the first one.
   * @param to the last one; 0 for all.
   */
  void again(long from, long to) {
    if (from >= 1 && from <= sent && (to == 0 || to >= from)) {
      asked.add(new Range(from, to == 0 ? sent : Math.min(to, sent)));
    }
  }

  /**
   * Where to go on: behind the number that it returns.
   *
   * @param number of the last output that has come.
   */
  long next(long number) {
    if (again == null && !asked.isEmpty()) {
      again = asked.poll();
      gapFrom = 0;
      return again.from - 1;
    }
    return again == null ? Math.max(number, sent) : number;
  }

  /** Epoch of the output behind which to go on; 0 if it is not known. */
  long epochOf(long number) {
    return number == sent ? sentEpoch : 0;
  }

  @Override
  public void onOutput(Output output) {
    long number = output.number();
    char type = (char) output.buffer().getByte(output.offset() + 3);
    if (number > sent) {
      if (type == Logon && number > connection) {
        stopped = "it has logged on again";
      }
      if (stopped != null) {
        return;
      }
      sender.send(number, output.buffer(), output.offset(), output.length());
      sent = number;
      sentEpoch = output.epoch();
      isLoggedOut |= type == Logout;
    } else if (again != null && number >= again.from) {
      sendAgain(output, number, type);
    }
  }

  private void sendAgain(Output output, long number, char type) {
    if (isSessionLayer(type)) {
      gapFrom = gapFrom == 0 ? number : gapFrom;
    } else {
      fillGap(number);
      sender.sendAgain(
          number,
          TimeUnit.NANOSECONDS.toMillis(output.timestampNs()),
          output.buffer(),
          output.offset(),
          output.length());
    }
    if (number == again.to) {
      fillGap(number + 1);
      again = null;
    }
  }

  private void fillGap(long next) {
    if (gapFrom != 0) {
      sender.fillGap(gapFrom, next);
      gapFrom = 0;
    }
  }

  private static boolean isSessionLayer(char type) {
    return switch (type) {
      case Logon, Logout, Heartbeat, TestRequest, ResendRequest -> true;
      default -> false;
    };
  }

  @Override
  public boolean onGone(long from, long to) {
    gone = "messages " + from + " to " + to + " are no longer kept; continue at " + (to + 1);
    again = null;
    return true;
  }

  @Override
  public void onStopped(String reason) {
    stopped = reason;
  }

  /** Whether the message that answers the Logon has been passed to the sender. */
  boolean hasAnsweredLogon() {
    return sent >= connection;
  }

  /** Whether the counterparty was told that the connection ends. */
  boolean isLoggedOut() {
    return isLoggedOut;
  }

  /** What was asked for and nobody has any more; null if nothing. */
  String gone() {
    return gone;
  }

  /** Why nothing more comes; null if more does. */
  String stopped() {
    return stopped;
  }
}
