package positions;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** The replicated state machine: fills every order, and keeps each account's positions. */
final class PositionService implements ReplicatedService {
  private static final int FILLS_STREAM = 1;

  /** Sorted, so that equal states write equal snapshots. */
  private final Map<String, Long> positions = new TreeMap<>();

  private long fills;
  private Outputs outputs;

  /** The key of a position, which is also the query for it. */
  static String key(String account, String symbol) {
    return Order.requireWord("account", account) + " " + Order.requireWord("symbol", symbol);
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(Fill.STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    String text =
        operation.buffer().getStringWithoutLengthAscii(operation.offset(), operation.length());
    Order order;
    try {
      order = Order.parse(text);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return 0; // The gateway validates orders, but other clients must not stop the node either.
    }
    String key = key(order.account(), order.symbol());
    long position = positions.merge(key, order.quantity(), Long::sum);
    String fill = new Fill(++fills, position, order).text();
    outputs.toStream(FILLS_STREAM, outputs.buffer().putStringWithoutLengthAscii(0, fill));
    return answer.putStringWithoutLengthAscii(0, fill);
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    String key = query.getStringWithoutLengthAscii(offset, length);
    answer.putLong(0, positions.getOrDefault(key, 0L));
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    MutableDirectBuffer frame = new ExpandableArrayBuffer();
    frame.putLong(0, fills);
    output.frame(frame, 0, Long.BYTES);
    positions.forEach(
        (key, position) -> {
          frame.putLong(0, position);
          output.frame(frame, 0, Long.BYTES + frame.putStringAscii(Long.BYTES, key));
        });
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    positions.clear();
    input.poll((frame, offset, length) -> fills = frame.getLong(offset));
    SnapshotOutput position =
        (frame, offset, length) ->
            positions.put(frame.getStringAscii(offset + Long.BYTES), frame.getLong(offset));
    while (input.poll(position)) {
      // one frame for each position
    }
  }
}
