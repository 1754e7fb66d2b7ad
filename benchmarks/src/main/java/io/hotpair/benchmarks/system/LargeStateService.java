package io.hotpair.benchmarks.system;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A service whose state quickly grows to the size that its operations specify. Each operation adds
 * pages of pseudo-random bytes until that size is reached. Each later operation changes one page.
 */
public final class LargeStateService implements ReplicatedService {
  private static final int PAGE_BYTES = 4096;
  private static final int PAGES_PER_OPERATION = 32;
  private static final int OPERATION_LENGTH = 2 * Long.BYTES;

  private final List<byte[]> pages = new ArrayList<>();
  private final UnsafeBuffer page = new UnsafeBuffer(0, 0);

  /** The sum of the first word of all pages. */
  private long digest;

  /** Returns endless operations for a state of this size. */
  public static OperationSource operations(long stateBytes, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return (into, offset) -> {
      into.putLong(offset, stateBytes / PAGE_BYTES);
      into.putLong(offset + Long.BYTES, random.nextLong());
      return OPERATION_LENGTH;
    };
  }

  /** Returns the number of operations after which the state has its size. */
  public static long operationsToFill(long stateBytes) {
    return 1 + stateBytes / PAGE_BYTES / PAGES_PER_OPERATION;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long missing = operation.buffer().getLong(operation.offset()) - pages.size();
    long value = operation.buffer().getLong(operation.offset() + Long.BYTES);
    if (missing > 0) {
      SplittableRandom random = new SplittableRandom(value);
      for (int i = 0; i < Math.min(missing, PAGES_PER_OPERATION); i++) {
        byte[] bytes = new byte[PAGE_BYTES];
        random.nextBytes(bytes);
        add(bytes);
      }
    } else {
      page.wrap(pages.get(Math.floorMod(value, pages.size())));
      digest += value - page.getLong(0);
      page.putLong(0, value);
    }
    return 0;
  }

  private void add(byte[] bytes) {
    pages.add(bytes);
    page.wrap(bytes);
    digest += page.getLong(0);
  }

  @Override
  public long digest() {
    return digest;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    for (byte[] bytes : pages) {
      page.wrap(bytes);
      output.frame(page, 0, PAGE_BYTES);
    }
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    pages.clear();
    digest = 0;
    SnapshotOutput reader =
        (frame, offset, length) -> {
          byte[] bytes = new byte[length];
          frame.getBytes(offset, bytes);
          add(bytes);
        };
    while (input.poll(reader)) {
      // one page per frame
    }
  }
}
