package io.hotpair.engine.lab.check;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The byte n opens order n, and -n cancels it. The service has no digest, and its {@code
 * readSnapshot} keeps the orders that the instance had.
 */
public class OpenOrders implements ReplicatedService {
  final Set<Byte> open = new TreeSet<>();

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    byte id = operation.length() == 0 ? 0 : operation.buffer().getByte(operation.offset());
    answer.putByte(0, (byte) (apply(id) ? 1 : 0));
    return 1;
  }

  boolean apply(byte id) {
    return id > 0 ? open.add(id) : open.remove((byte) -id);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    output.frame(new UnsafeBuffer(new byte[] {header()}), 0, 1);
    open.forEach(id -> output.frame(new UnsafeBuffer(new byte[] {id}), 0, 1));
  }

  byte header() {
    return 0;
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> {});
    while (input.poll((buffer, offset, length) -> apply(buffer.getByte(offset)))) {
      // one frame for each order
    }
  }
}
