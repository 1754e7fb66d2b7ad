package io.hotpair.benchmarks.system;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kv.KeyValueCommands;
import io.hotpair.engine.process.loading.ServiceKind;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates the operations for a load: either orders for the order book, or fixed-size puts for the
 * key-value service. The same seed produces the same operations. It allocates nothing per
 * operation.
 */
public final class Workload implements OperationSource {
  /** The size value that selects generated orders, whose lengths vary. */
  public static final int ORDERS = 0;

  private static final int LEAST_SIZE = 48;
  private static final int GREATEST_SIZE = 1 << 16;
  private static final int KEYS = 4096;
  private static final int KEY_LENGTH = Long.BYTES;

  private final int size;
  private final KeyValueCommands commands = new KeyValueCommands();
  private final UnsafeBuffer key = new UnsafeBuffer(new byte[KEY_LENGTH]);
  private final UnsafeBuffer value;
  private long count;

  private Workload(int size, int valueLength) {
    this.size = size;
    value = new UnsafeBuffer(new byte[valueLength]);
  }

  /**
   * Creates a source of operations.
   *
   * @param size the operation length in bytes, or {@link #ORDERS}
   */
  public static OperationSource of(int size, long seed) {
    if (size == ORDERS) {
      return FlowSources.generatedOrders(seed, Long.MAX_VALUE);
    }
    if (size < LEAST_SIZE || size > GREATEST_SIZE) {
      throw new IllegalArgumentException(
          "size " + size + ": 0 (orders) or " + LEAST_SIZE + " to " + GREATEST_SIZE);
    }
    int overhead = new Workload(size, 0).next(new UnsafeBuffer(new byte[LEAST_SIZE * 2]), 0);
    return new Workload(size, size - overhead);
  }

  /** Returns the service that handles the operations of the given size. */
  public static ServiceKind service(int size) {
    return size == ORDERS ? ServiceKind.ORDERBOOK : ServiceKind.KV;
  }

  @Override
  public int longest() {
    return Math.max(MAX_OPERATION_LENGTH, size);
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    count++;
    key.putLong(0, count % KEYS);
    if (value.capacity() >= Long.BYTES) {
      value.putLong(0, count);
    }
    return commands.put(into, offset, key, 0, KEY_LENGTH, value, 0, value.capacity());
  }
}
