package io.hotpair.engine.venue;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A realistic user service that uses all of a replica's features. It has a timer that is always
 * pending, hundreds of owners, two streams, and orders that are canceled when their session closes.
 * It depends only on the embedded library, so it can be loaded from a jar. It has no digest.
 *
 * <p>An operation is a side byte followed by an account as an int. Any side other than {@link #BUY}
 * or {@link #SELL} is rejected. Every order is for one lot at the same price, so the oldest order
 * trades first.
 */
public class Venue implements ReplicatedService {
  /** The number of accounts, which are numbered from 0. */
  public static final int ACCOUNTS = 400;

  /** Length of an operation in bytes. */
  public static final int LENGTH = 1 + Integer.BYTES;

  static final byte BUY = 1;
  static final byte SELL = 2;

  private static final int TRADES = 1;
  private static final int CLOCK = 2;
  private static final long TICK = 7;
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A resting order. Like most objects, it uses the identity hash code. */
  static final class Order {
    final long sessionId;
    final int account;

    Order(long sessionId, int account) {
      this.sessionId = sessionId;
      this.account = account;
    }
  }

  private final Deque<Order> resting = new ArrayDeque<>();
  private final long[] positions = new long[ACCOUNTS];
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[(5 + ACCOUNTS) * Long.BYTES]);
  private ServiceContext context;
  private Outputs outputs;
  private boolean isBuying;
  private long trades;
  private long ticks;
  private long nextTickNs;
  private long sessions;

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = context.outputs("trades", "clock");
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    sessions++;
    if (nextTickNs == 0) {
      tickAfter(timestampNs);
    }
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    sessions--;
    List<Order> gone = new ArrayList<>();
    resting.stream().filter(order -> order.sessionId == sessionId).forEach(gone::add);
    resting.removeAll(gone);
    for (Order order : inTurn(gone)) {
      tell(order.account, -1, sessions);
    }
  }

  /** Returns the canceled orders in the order in which their owners are notified. */
  Collection<Order> inTurn(List<Order> gone) {
    return gone;
  }

  private void tickAfter(long timestampNs) {
    nextTickNs = timestampNs + TICK_NS;
    context.scheduleTimer(TICK, nextTickNs);
  }

  /** Sends one account its position on each tick, in rotation. */
  @Override
  public void onTimer(long correlationId, long timestampNs) {
    int account = (int) (ticks++ % ACCOUNTS);
    tell(account, 0, positions[account]);
    outputs.buffer().putLong(0, tick(ticks));
    outputs.toStream(CLOCK, Long.BYTES);
    tickAfter(timestampNs);
  }

  /** Returns the value to publish on the clock stream. */
  long tick(long number) {
    return number;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    byte side = operation.buffer().getByte(operation.offset());
    int account = operation.buffer().getInt(operation.offset() + 1);
    boolean isTaken = (side == BUY || side == SELL) && account >= 0 && account < ACCOUNTS;
    if (isTaken) {
      take(new Order(operation.sessionId(), account), side == BUY);
    }
    answer.putByte(0, (byte) (isTaken ? 1 : 0));
    answer.putLong(1, isTaken ? positions[account] : 0);
    answer.putLong(1 + Long.BYTES, timeOf(operation));
    return 1 + 2 * Long.BYTES;
  }

  /** Returns the time to include in an answer. */
  long timeOf(Operation operation) {
    return operation.timestampNs();
  }

  private void take(Order order, boolean isBuyer) {
    if (resting.isEmpty() || isBuying == isBuyer) {
      isBuying = isBuyer;
      resting.add(order);
      return;
    }
    Order first = resting.remove();
    long number = numberOf(++trades);
    int sign = isBuyer ? 1 : -1;
    positions[order.account] += sign;
    positions[first.account] -= sign;
    tell(first.account, number, positions[first.account]);
    outputs.buffer().putLong(0, number);
    outputs.toStream(TRADES, Long.BYTES);
  }

  /** Returns the id to publish for a trade. */
  long numberOf(long trade) {
    return trade;
  }

  private void tell(int account, long what, long value) {
    outputs.buffer().putLong(0, what);
    outputs.buffer().putLong(Long.BYTES, value);
    outputs.toOwner(account, 2 * Long.BYTES);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    frame.putLong(0, trades);
    frame.putLong(8, ticks);
    frame.putLong(16, nextTickNs);
    frame.putLong(24, kept(sessions));
    frame.putLong(32, isBuying ? 1 : 0);
    for (int i = 0; i < ACCOUNTS; i++) {
      frame.putLong((5 + i) * Long.BYTES, positions[i]);
    }
    output.frame(frame, 0, frame.capacity());
    for (Order order : resting) {
      frame.putLong(0, order.sessionId);
      frame.putLong(8, order.account);
      output.frame(frame, 0, 16);
    }
  }

  /**
   * Returns the session count to store in a snapshot. The count is published only when a session
   * closes.
   */
  long kept(long number) {
    return number;
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    resting.clear();
    input.poll((buffer, offset, length) -> {
      trades = buffer.getLong(offset);
      ticks = buffer.getLong(offset + 8);
      nextTickNs = buffer.getLong(offset + 16);
      sessions = buffer.getLong(offset + 24);
      isBuying = buffer.getLong(offset + 32) == 1;
      for (int i = 0; i < ACCOUNTS; i++) {
        positions[i] = buffer.getLong(offset + (5 + i) * Long.BYTES);
      }
    });
    boolean isMore = true;
    while (isMore) {
      isMore =
          input.poll((buffer, offset, length) ->
              resting.add(new Order(buffer.getLong(offset), (int) buffer.getLong(offset + 8))));
    }
  }
}
