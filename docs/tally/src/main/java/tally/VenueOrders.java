package tally;

import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Sender;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/** Generates the orders and queries of both traders. */
public final class VenueOrders implements OperationGenerator {
  private String trader = "alice";

  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    trader = random.nextBoolean() ? "alice" : "bob";
    operation.putInt(0, random.nextInt(-100, 100));
    return Integer.BYTES;
  }

  @Override
  public int nextQuery(RandomGenerator random, MutableDirectBuffer query) {
    return random.nextInt(10) == 0 ? 1 : 0; // the venue ignores a query's one byte
  }

  @Override
  public Sender sender() {
    return Sender.named(trader);
  }
}
