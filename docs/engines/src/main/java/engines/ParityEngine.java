package engines;

import com.paritytrading.parity.match.OrderBook;
import com.paritytrading.parity.match.OrderBookListener;
import com.paritytrading.parity.match.Side;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Wraps one Parity order book. Parity has no snapshots, so this class tracks the resting orders in
 * arrival order. Entering them again restores the same book.
 */
public final class ParityEngine implements ReplicatedService {
  private final Map<Long, Resting> orders = new LinkedHashMap<>();
  private final Order order = new Order();
  private final EventList events = new EventList();
  private OrderBook book = new OrderBook(new Listener());
  private long digest;

  private record Resting(byte side, long price, long quantity) {
    /** Replaces {@link #hashCode}, because an enum's hash code differs between JVMs. */
    long hash(long id) {
      long hash = (id * 31 + side) * 0x9E3779B97F4A7C15L ^ price;
      return hash * 0x9E3779B97F4A7C15L ^ quantity;
    }
  }

  private final class Listener implements OrderBookListener {
    @Override
    public void match(
        long restingId, long incomingId, Side incoming, long price, long quantity, long remaining) {
      events.add('M', restingId, quantity);
      rest(restingId, remaining);
    }

    @Override
    public void add(long id, Side side, long price, long quantity) {
      events.add('A', id, quantity);
      put(id, new Resting(side == Side.BUY ? Order.BUY : Order.SELL, price, quantity));
    }

    @Override
    public void cancel(long id, long cancelled, long remaining) {
      events.add('X', id, cancelled);
      rest(id, remaining);
    }
  }

  private void put(long id, Resting resting) {
    orders.put(id, resting);
    digest += resting.hash(id);
  }

  private void rest(long id, long remaining) {
    Resting before = orders.get(id);
    digest -= before.hash(id);
    if (remaining == 0) {
      orders.remove(id);
    } else {
      put(id, new Resting(before.side(), before.price(), remaining)); // it keeps its priority
    }
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    events.begin(answer);
    if (order.read(operation.buffer(), operation.offset(), operation.length())) {
      boolean isResting = orders.containsKey(order.id);
      if (order.kind == Order.ENTER && !isResting) {
        enter(order);
      } else if (order.kind == Order.CANCEL && isResting) {
        book.cancel(order.id, 0);
      }
    }
    return events.end();
  }

  private void enter(Order entered) {
    Side side = entered.side == Order.BUY ? Side.BUY : Side.SELL;
    book.enter(entered.id, side, entered.price, entered.quantity);
  }

  @Override
  public long digest() {
    return digest;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Order.LENGTH]);
    frame.putLong(0, orders.size());
    output.frame(frame, 0, Long.BYTES);
    orders.forEach(
        (id, it) -> {
          Order.write(frame, Order.ENTER, it.side(), id, it.price(), it.quantity());
          output.frame(frame, 0, Order.LENGTH);
        });
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    orders.clear();
    digest = 0;
    book = new OrderBook(new Listener());
    long[] left = new long[1];
    input.poll((buffer, offset, length) -> left[0] = buffer.getLong(offset));
    while (left[0]-- > 0) {
      input.poll(this::enterAgain);
    }
  }

  private void enterAgain(DirectBuffer buffer, int offset, int length) {
    order.read(buffer, offset, length);
    enter(order);
  }
}
