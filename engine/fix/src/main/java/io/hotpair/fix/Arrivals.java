package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.Logout;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.SequenceReset;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.NewSeqNo;

import com.paritytrading.philadelphia.FIXMessage;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Offers a counterparty's messages to the cluster in MsgSeqNum order. While a gap is being filled,
 * messages after the gap are buffered here, because a counterparty may send new messages between
 * the resent ones. If the gateway dies and the buffer is lost, the cluster requests those messages
 * again.
 */
final class Arrivals {
  private static final int MAX_EARLY_MESSAGES = 1 << 14;
  private static final int MAX_EARLY_BYTES = 1 << 23;
  private static final long RESEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  /**
   * How long a Logout waits for the gap before it. Engines wait about two seconds for the reply.
   */
  private static final long LOGOUT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

  /** Offers a message to the cluster. */
  @FunctionalInterface
  interface Offer {
    /** Returns false if the message cannot be offered now. */
    boolean offer(DirectBuffer buffer, int offset, int length);
  }

  private final Offer offer;
  private final Long2ObjectHashMap<UnsafeBuffer> early = new Long2ObjectHashMap<>();
  private int earlyBytes;
  private long next;
  private boolean isAsked;
  private long progressNs;

  /** The MsgSeqNum of a Logout that has arrived after a gap, or 0. */
  private long earlyLogout;

  private boolean hasLoggedOut;

  Arrivals(Offer offer) {
    this.offer = offer;
  }

  /**
   * Starts ordering messages after the session has opened.
   *
   * @param expected the MsgSeqNum that the cluster expects next
   * @param hasAsked whether the cluster has just sent a ResendRequest
   */
  void begin(long expected, boolean hasAsked, long nowNs) {
    next = expected;
    isAsked = hasAsked;
    progressNs = nowNs;
  }

  /**
   * Handles a received message.
   *
   * @return false if the caller must pass the same message again later
   */
  boolean take(FIXMessage message, DirectBuffer buffer, int offset, int length, long nowNs) {
    long sequence = Fields.integerOrNone(message, MsgSeqNum);
    boolean isReset = Fields.isInResetMode(message);

    if (sequence <= next || isReset) {
      if (!offer.offer(buffer, offset, length)) {
        return false;
      }
      if (sequence == next || isReset) {
        advance(message, isReset, nowNs);
      }
      return true;
    }
    if (!isAsked || nowNs - progressNs > RESEND_TIMEOUT_NS) {
      // Offering the message makes the cluster detect the gap and send a ResendRequest.
      if (!offer.offer(buffer, offset, length)) {
        return false;
      }
      isAsked = true;
      progressNs = nowNs;
    }
    if (Fields.type(message) == Logout && earlyLogout == 0) {
      earlyLogout = sequence;
      progressNs = nowNs;
    }
    if (early.size() < MAX_EARLY_MESSAGES && earlyBytes + length <= MAX_EARLY_BYTES) {
      removeEarly(sequence);
      earlyBytes += length;
      byte[] copy = new byte[length];
      buffer.getBytes(offset, copy);
      early.put(sequence, new UnsafeBuffer(copy));
    }
    return true;
  }

  /** Returns whether a Logout has been offered in sequence. */
  boolean hasLoggedOut() {
    return hasLoggedOut;
  }

  boolean hasEarlyLogout() {
    return earlyLogout > 0;
  }

  /** Returns whether a gap fill has passed a Logout, which the cluster therefore never gets. */
  boolean isLogoutPassed() {
    return earlyLogout > 0 && !hasLoggedOut && next > earlyLogout;
  }

  /** Returns whether a Logout has waited long enough for the gap before it. */
  boolean isLogoutUnanswered(long nowNs) {
    return earlyLogout > 0 && !hasLoggedOut && nowNs - progressNs > LOGOUT_TIMEOUT_NS;
  }

  private void removeEarly(long sequence) {
    UnsafeBuffer removed = early.remove(sequence);
    earlyBytes -= removed == null ? 0 : removed.capacity();
  }

  /** Returns the buffered message that is next in sequence, or null if there is none. */
  UnsafeBuffer early() {
    return early.get(next);
  }

  /**
   * Advances the expected MsgSeqNum in the same way as the cluster. A SequenceReset in reset mode
   * applies regardless of its own MsgSeqNum, but never lowers the expected number.
   */
  private void advance(FIXMessage message, boolean isReset, long nowNs) {
    long before = next;
    hasLoggedOut |= Fields.type(message) == Logout;
    if (!isReset) {
      removeEarly(next);
      next++;
    }
    if (Fields.type(message) == SequenceReset) {
      next = Math.max(next, Fields.integerOrNone(message, NewSeqNo));
      early.keySet().removeIf(number -> number < next);
      earlyBytes = early.values().stream().mapToInt(UnsafeBuffer::capacity).sum();
    }
    if (next > before) {
      isAsked = !early.isEmpty();
      progressNs = nowNs;
    }
  }
}
