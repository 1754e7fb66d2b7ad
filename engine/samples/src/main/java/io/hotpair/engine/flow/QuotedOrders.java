package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;

/**
 * Generates the flow of one market in which market makers keep moving their quotes. It has only
 * limit orders and cancellations. The constants are fitted to the recorded orders that
 * benchmarks/README.md describes.
 */
final class QuotedOrders implements OperationSource {
  private static final int SYMBOL = 1;
  private static final int MAX_RESTING = 1024;
  private static final long FIRST_TICKS = 23_500;
  private static final double MEAN_DISTANCE_TICKS = 230;
  private static final long TAKERS_REACH_TICKS = 60;
  private static final double TAKING_SHARE = 0.025;
  private static final long MAX_QUANTITY = 1_600_000_000;

  /** Most orders live for up to this many operations, and half of them for a twentieth of that. */
  private static final double SHORT_LIFE = 400;

  private static final long LONG_LIFE = 45_000;
  private static final double LONG_LIVED_SHARE = 0.03;

  private record Expiry(long at, long orderId) {}

  private final SplittableRandom random;
  private final OrderCommands commands = new OrderCommands();
  private final GeneratedBook book = new GeneratedBook(MAX_RESTING);
  private final PriceWalk fair = new PriceWalk(FIRST_TICKS);
  private final Queue<Expiry> expiries =
      new PriorityQueue<>(Comparator.comparingLong(Expiry::at).thenComparingLong(Expiry::orderId));
  private long count;

  QuotedOrders(long seed) {
    random = new SplittableRandom(seed);
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    count++;
    fair.step(random);
    while (book.isFull() || (!expiries.isEmpty() && expiries.element().at() <= count)) {
      long orderId = expiries.remove().orderId();
      for (int i = 0; i < book.size(); i++) {
        if (book.id(i) == orderId) {
          book.remove(i);
          return commands.cancelOrder(into, offset, orderId);
        }
      }
    }
    return newOrder(into, offset);
  }

  private int newOrder(MutableDirectBuffer into, int offset) {
    boolean isBuy = random.nextBoolean();
    long distance =
        random.nextDouble() < TAKING_SHARE
            ? -TAKERS_REACH_TICKS
            : 1 + (long) (-MEAN_DISTANCE_TICKS * StrictMath.log(1 - random.nextDouble()));
    long price = Math.max(1, fair.ticks() + (isBuy ? -distance : distance)) * GeneratedOrders.TICK;
    long quantity = 1 + random.nextLong(MAX_QUANTITY);
    long left = book.match(isBuy, price, quantity);
    if (left > 0) {
      book.add(count, isBuy, price, left);
      expiries.add(new Expiry(count + lifetime(), count));
    }
    return commands.newOrder(
        into,
        offset,
        SYMBOL,
        count,
        isBuy ? Side.BUY : Side.SELL,
        OrderType.LIMIT,
        price,
        quantity);
  }

  private long lifetime() {
    return random.nextDouble() < LONG_LIVED_SHARE
        ? random.nextLong(LONG_LIFE)
        : (long) StrictMath.pow(SHORT_LIFE, random.nextDouble());
  }
}
