package engines;

import io.hotpair.engine.service.OperationGenerator;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/** Generates orders and cancels for Hotpair's test commands. */
public final class Orders implements OperationGenerator {
  private static final int CANCELLED = 100;

  private long lastId;

  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    lastId++;
    boolean isCancel = lastId > CANCELLED && random.nextInt(3) == 0;
    Order.write(
        operation,
        isCancel ? Order.CANCEL : Order.ENTER,
        random.nextBoolean() ? Order.BUY : Order.SELL,
        isCancel ? lastId - 1 - random.nextInt(CANCELLED) : lastId,
        1_000 + random.nextInt(-10, 11),
        100L * (1 + random.nextInt(10)));
    return Order.LENGTH;
  }
}
