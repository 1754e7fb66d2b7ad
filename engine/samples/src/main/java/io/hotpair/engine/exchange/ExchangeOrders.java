package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Sender;
import java.util.List;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/**
 * Generates test operations for the default {@link ExchangeService}. Alice and Bob trade in turns,
 * and sometimes try what they may not do. The operator halts and resumes trading.
 */
public final class ExchangeOrders implements OperationGenerator {
  private static final List<Sender> TRADERS = List.of(Sender.named("alice"), Sender.named("bob"));
  private static final Sender OPERATOR = Sender.named("ops");
  private static final int SYMBOLS = 2;
  private static final int ORDERS_PER_TRADER = 32;

  /** A node's warm-up waits for its answers whenever the sender changes, so turns are long. */
  private static final int MEAN_TURN = 32;

  private final OrderCommands commands = new OrderCommands();
  private final boolean[][] isEntered = new boolean[TRADERS.size()][ORDERS_PER_TRADER];
  private Sender sender = OPERATOR;
  private int trader;
  private boolean isHalted;

  /** Creates a generator for an empty exchange. */
  public ExchangeOrders() {}

  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    if (random.nextInt(isHalted ? 10 : 200) == 0) {
      sender = OPERATOR;
      isHalted = !isHalted;
      return isHalted
          ? commands.haltSymbol(operation, 0, 0)
          : commands.resumeSymbol(operation, 0, 0);
    }
    if (random.nextInt(MEAN_TURN) == 0) {
      trader = 1 - trader;
    }
    sender = TRADERS.get(trader);
    return switch (random.nextInt(50)) {
      case 0 -> commands.haltSymbol(operation, 0, 0);
      case 1 -> commands.cancelOrder(operation, 0, orderId(1 - trader, 0));
      case 2 -> commands.queryTop(operation, 0, random.nextInt(SYMBOLS));
      default -> trade(random, operation);
    };
  }

  @Override
  public int nextQuery(RandomGenerator random, MutableDirectBuffer query) {
    return random.nextInt(20) == 0
        ? commands.queryDepth(query, 0, random.nextInt(SYMBOLS), Side.BUY, 0)
        : 0;
  }

  private int trade(RandomGenerator random, MutableDirectBuffer operation) {
    int slot = random.nextInt(ORDERS_PER_TRADER);
    long id = orderId(trader, slot);
    Side side = slot % 2 == 0 ? Side.BUY : Side.SELL;
    long price = 1_000_000 + (side == Side.BUY ? -100 : 100) * random.nextLong(-2, 8);
    long quantity = random.nextLong(1, 100);
    if (!isEntered[trader][slot]) {
      isEntered[trader][slot] = true;
      return commands.newOrder(
          operation, 0, random.nextInt(SYMBOLS), id, side, OrderType.LIMIT, price, quantity);
    }
    return switch (random.nextInt(4)) {
      case 0 -> commands.reduceOrder(operation, 0, id, 1);
      case 1 -> commands.replaceOrder(operation, 0, id, id, price, quantity);
      default -> {
        isEntered[trader][slot] = false;
        yield commands.cancelOrder(operation, 0, id);
      }
    };
  }

  private static long orderId(int trader, int slot) {
    return (trader + 1) * Trader.IDS_PER_TRADER + slot;
  }

  @Override
  public Sender sender() {
    return sender;
  }
}
