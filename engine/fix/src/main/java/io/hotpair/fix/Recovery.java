package io.hotpair.fix;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Agrees on a session's outgoing MsgSeqNums again after a loss of history (H1).
 *
 * <p>The counterparty may have received any number of lost messages, and would ignore a report that
 * reuses one of their MsgSeqNums. So every report since the loss follows the Logon response. A
 * counterparty that accepts the response's number has used none of the later ones. One that refuses
 * it as too low gets a higher number, and the same reports, at its next Logon. This ends when it
 * confirms the reports.
 */
final class Recovery {
  private static final long[] JUMPS = {0, 1_000, 10_000, 100_000, 1_000_000, 10_000_000};

  /** Many FIX engines store a MsgSeqNum in 32 bits, so jumps leave them half of that range. */
  private static final long LAST_JUMP_FROM = 1 << 30;

  /** A snapshot stores a state's position in this list. */
  private static final List<State> STORED = List.of(State.AGREED, State.AWAY, State.PROPOSED);

  enum State {
    /** No history was lost, or the counterparty has confirmed a report since. */
    AGREED,
    /** No Logon has been accepted since the latest loss. */
    AWAY,
    /** The counterparty has yet to show that it accepts the new numbers. */
    PROPOSED
  }

  private State state = State.AGREED;
  private long proposals;
  private KeptMessages kept = KeptMessages.NONE;

  /** The timestamp of the latest loss that the session needs no further News of. */
  long reportedNs;

  /** The SendingTime of the first Logon after the latest loss, or 0. */
  long returnedMs;

  /** The lowest MsgSeqNum of a Logon since the latest loss, or 0 after a later reset. */
  long returnedNumber;

  State state() {
    return state;
  }

  KeptMessages kept() {
    return kept;
  }

  /** Reports from between two losses are carried over too, unless the numbers were agreed. */
  void onLoss(Numbering numbering, long nextOutput) {
    if (state == State.AGREED) {
      kept = KeptMessages.before(nextOutput, numbering);
    }
    state = State.AWAY;
    proposals = 0;
  }

  /** The counterparty's earlier MsgSeqNums have ended, so it can request no kept message. */
  void onReset() {
    kept = KeptMessages.NONE;
    proposals = 0;
  }

  /**
   * Returns the MsgSeqNum for a Logon response.
   *
   * @param lowest the lowest number that this history has not used
   * @param expected the number that the counterparty expects, or -1 if it does not tell
   */
  long propose(long lowest, long expected) {
    long jump = lowest < LAST_JUMP_FROM ? JUMPS[(int) Math.min(proposals, JUMPS.length - 1)] : 0;
    state = State.PROPOSED;
    proposals++;
    return expected > 0 ? Math.max(lowest, expected) : lowest + jump;
  }

  /** The counterparty has answered a TestRequest from after the latest loss. */
  void onReceipt() {
    if (state == State.PROPOSED) {
      state = State.AGREED;
    }
  }

  void write(LongConsumer out) {
    out.accept(STORED.indexOf(state));
    out.accept(proposals);
    out.accept(reportedNs);
    out.accept(returnedMs);
    out.accept(returnedNumber);
    kept.write(out);
  }

  void read(LongSupplier in) {
    long stored = in.getAsLong();
    proposals = in.getAsLong();
    FixSnapshot.check(
        stored >= 0 && stored < STORED.size() && proposals >= 0,
        "a session's recovery has no state");
    state = STORED.get((int) stored);
    reportedNs = in.getAsLong();
    returnedMs = in.getAsLong();
    returnedNumber = in.getAsLong();
    kept = KeptMessages.read(in);
  }
}
