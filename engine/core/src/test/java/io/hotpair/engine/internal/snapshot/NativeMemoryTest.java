package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class NativeMemoryTest {
  @Test
  void shouldLeaveTheDirectMemoryToTheService() {
    // Untouched pages cost nothing.
    int length = (int) Math.min(Integer.MAX_VALUE, JvmHeap.maxDirectBytes() / 2);
    double before = JvmHeap.INSTANCE.directShare();
    try (CacheMemory memory = JvmHeap.INSTANCE.newCacheMemory()) {
      UnsafeBuffer buffer = memory.allocate(length);
      buffer.putByte(length - 1, (byte) 7);

      assertEquals(7, buffer.getByte(length - 1));
      double taken = (JvmHeap.INSTANCE.directShare() - before) * JvmHeap.maxDirectBytes();
      assertTrue(taken < length / 2.0, taken + " bytes");
    }
  }

  @Test
  void shouldRefuseAUseAfterItIsClosed() {
    CacheMemory memory = new NativeMemory();
    UnsafeBuffer buffer = memory.allocate(1024);
    memory.close();
    memory.close();

    assertThrows(IndexOutOfBoundsException.class, () -> buffer.getLong(0));
  }
}
