package io.hotpair.engine.kernel.node.ring;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes operations as a client's batch has them. Each begins with its client sequence. */
public final class ClientBatch {
  private ClientBatch() {}

  public static Offers of(long sessionId, long first, int count) {
    return ofLengths(sessionId, first, IntStream.generate(() -> Long.BYTES).limit(count).toArray());
  }

  public static Offers ofLengths(long sessionId, long first, int... lengths) {
    UnsafeBuffer bytes = encode(first, lengths);
    return new Offers().wrapBatch(sessionId, first, lengths.length, bytes, 0, bytes.capacity());
  }

  public static UnsafeBuffer encode(long first, int... lengths) {
    ByteBuffer bytes =
        ByteBuffer.allocate(IntStream.of(lengths).sum() + Short.BYTES * lengths.length);
    for (int i = 0; i < lengths.length; i++) {
      bytes
          .order(ByteOrder.LITTLE_ENDIAN)
          .putShort((short) lengths[i])
          .put(payload(first + i, lengths[i]));
    }
    return new UnsafeBuffer(bytes);
  }

  public static byte[] payload(long clientSequence, int length) {
    byte[] bytes = new byte[Math.max(length, Long.BYTES)];
    new SplittableRandom(clientSequence).nextBytes(bytes);
    new UnsafeBuffer(bytes).putLong(0, clientSequence);
    return Arrays.copyOf(bytes, length);
  }
}
