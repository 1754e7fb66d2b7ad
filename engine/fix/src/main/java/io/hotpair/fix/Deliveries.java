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
 * Sends a session's outputs to its counterparty, and serves ResendRequests one at a time. A resend
 * replaces session-level messages with gap fills.
 */
final class Deliveries implements OutputListener {
  private static final int MAX_REQUESTS = 64;

  /** The first and last MsgSeqNum of a ResendRequest. */
  private record Range(long from, long to) {}

  private final FixSender sender;
  private final long connection;
  private final ArrayDeque<Range> asked = new ArrayDeque<>();
  private long sent;
  private long sentEpoch;

  /** The range that is being resent, or null. */
  private Range again;

  private long gapFrom;
  private boolean isLoggedOut;
  private String gone;
  private String stopped;

  /**
   * Creates the delivery state for one connection.
   *
   * @param connection the MsgSeqNum of the Logon response, which is the first message to send
   */
  Deliveries(FixSender sender, long connection) {
    this.sender = sender;
    this.connection = connection;
    sent = connection - 1;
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
    if (from >= 1 && from <= sent && (to == 0 || to >= from)) {
      asked.add(new Range(from, to == 0 ? sent : Math.min(to, sent)));
    }
  }

  /**
   * Returns the output number after which the subscriber should continue reading.
   *
   * @param number the number of the last output received
   */
  long next(long number) {
    if (again == null && !asked.isEmpty()) {
      again = asked.poll();
      gapFrom = 0;
      return again.from - 1;
    }
    return again == null ? Math.max(number, sent) : number;
  }

  /** Returns the epoch of the output with the given number, or 0 if the epoch is unknown. */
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
      resend(output, number, type);
    }
  }

  private void resend(Output output, long number, char type) {
    if (isSessionLayer(type)) {
      gapFrom = gapFrom == 0 ? number : gapFrom;
    } else {
      fillGap(number);
      sender.resend(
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

  /** Returns whether the Logon response has been passed to the sender. */
  boolean hasAnsweredLogon() {
    return sent >= connection;
  }

  /** Returns whether a Logout has been passed to the sender. */
  boolean isLoggedOut() {
    return isLoggedOut;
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
