package tally;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Keeps each trader's position. An empty answer is a rejection. */
final class VenueService implements ReplicatedService {
  private static final List<String> TRADERS = List.of("alice", "bob"); // owners 1 and 2
  private static final int TRADES = 1;

  private final UnsafeBuffer positions = new UnsafeBuffer(new byte[TRADERS.size() * Long.BYTES]);
  private ServiceContext context;
  private Outputs outputs;

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = context.outputs("trades");
  }

  @Override
  public int onOperation(Operation order, MutableDirectBuffer answer) {
    int trader = traderOf(order.sessionId());
    if (trader < 0 || order.length() != Integer.BYTES) {
      return 0;
    }
    int quantity = order.buffer().getInt(order.offset());
    long position = positions.getLong(trader * Long.BYTES) + quantity;
    positions.putLong(trader * Long.BYTES, position);

    outputs.buffer().putInt(0, quantity);
    outputs.toStream(TRADES, Integer.BYTES);
    outputs.buffer().putLong(0, position);
    outputs.toOwner(trader + 1, Long.BYTES);

    answer.putLong(0, position);
    return Long.BYTES;
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    int trader = traderOf(sessionId);
    if (trader < 0) {
      return 0;
    }
    answer.putLong(0, positions.getLong(trader * Long.BYTES));
    return Long.BYTES;
  }

  private int traderOf(long sessionId) {
    String key = context.clientKey(sessionId);
    boolean isTrusted = key.isEmpty() || key.equals("gateway");
    return isTrusted ? TRADERS.indexOf(context.sessionName(sessionId)) : -1;
  }

  @Override
  public long digest() {
    return Arrays.hashCode(positions.byteArray());
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    output.frame(positions, 0, positions.capacity());
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> positions.putBytes(0, buffer, offset, length));
  }
}
