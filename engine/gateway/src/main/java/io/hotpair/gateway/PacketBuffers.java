package io.hotpair.gateway;

import java.nio.ByteBuffer;
import org.agrona.BitUtil;

/**
 * Sizes the buffers of a connection. They start small, because full-sized ones take 200 MB for
 * 1,000 connections, and the collection that copies them stops the gateway for half a second.
 */
final class PacketBuffers {
  static final int INITIAL_CAPACITY = 1024;

  private PacketBuffers() {}

  static ByteBuffer allocate() {
    return ByteBuffer.allocate(INITIAL_CAPACITY);
  }

  /** Returns a copy of a buffer that is being filled, with room for {@code length} more bytes. */
  static ByteBuffer grow(ByteBuffer buffer, int length, int maxCapacity) {
    int capacity = BitUtil.findNextPositivePowerOfTwo(buffer.position() + length);
    return ByteBuffer.allocate(Math.min(capacity, maxCapacity)).put(buffer.flip());
  }
}
