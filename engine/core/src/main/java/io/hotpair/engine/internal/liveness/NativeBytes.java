package io.hotpair.engine.internal.liveness;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;

/** Native memory that the JDK frees. JNA's own would keep JNA's cleaner thread alive. */
final class NativeBytes extends Pointer {
  private final ByteBuffer memory;

  NativeBytes(long length) {
    this(ByteBuffer.allocateDirect((int) length));
  }

  private NativeBytes(ByteBuffer memory) {
    super(nativeValue(Native.getDirectBufferPointer(memory)));
    this.memory = memory;
  }

  long size() {
    return memory.capacity();
  }
}
