package io.hotpair.journal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PageReleaserTest {
  /** Anonymous memory reads as zeros once it is dropped, so a wrong range would destroy data. */
  @Test
  void shouldDropOnlyThePagesBehindThePosition() {
    assumeTrue(NativeFile.isSupported(), "needs Linux");
    int mib = 1 << 20;
    UnsafeBuffer block = new UnsafeBuffer(BufferUtil.allocateDirectAligned(4 * mib, 1 << 16));
    byte[] expected = new byte[block.capacity()];
    Arrays.fill(expected, (byte) 1);
    block.putBytes(0, expected);

    new PageReleaser().leave(block.addressOffset(), mib, 2L * mib);

    Arrays.fill(expected, 0, (int) (mib - PageReleaser.STEP_BYTES), (byte) 0);
    assertEquals(-1, block.byteBuffer().mismatch(ByteBuffer.wrap(expected)));
  }
}
