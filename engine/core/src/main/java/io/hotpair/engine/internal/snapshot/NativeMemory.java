package io.hotpair.engine.internal.snapshot;

import java.util.ArrayList;
import java.util.List;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Memory that no garbage collector copies. Direct byte buffers would count towards {@code
 * -XX:MaxDirectMemorySize}. They could then take what the service needs, on both nodes at the same
 * record.
 */
final class NativeMemory implements CacheMemory {
  private final List<UnsafeBuffer> buffers = new ArrayList<>();

  @Override
  public UnsafeBuffer allocate(int length) {
    UnsafeBuffer buffer = new UnsafeBuffer(UnsafeApi.allocateMemory(length), length);
    buffers.add(buffer);
    return buffer;
  }

  @Override
  public void close() {
    for (UnsafeBuffer buffer : buffers) {
      long address = buffer.addressOffset();
      buffer.wrap(0, 0); // a late use must fail, instead of corrupting other memory
      UnsafeApi.freeMemory(address);
    }
    buffers.clear();
  }
}
