package io.hotpair.transport.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class DatagramSealTest {
  private final WireKey key = key(1);
  private final DatagramSeal seal = new DatagramSeal();

  public static WireKey key(int seed) {
    byte[] secret = new byte[WireKey.LENGTH];
    new Random(seed).nextBytes(secret);
    return new WireKey("", secret);
  }

  private static byte[] frame(int length) {
    byte[] frame = new byte[length];
    new Random(length).nextBytes(frame);
    frame[4] = 0;
    return frame;
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(buffer.position(), bytes);
    return bytes;
  }

  /** Returns a buffer in the state in which a socket read leaves it. */
  private static ByteBuffer received(byte[] datagram) {
    return ByteBuffer.allocateDirect(2000).put(datagram);
  }

  @ParameterizedTest
  @ValueSource(ints = {28, 32, 40, 96, 1376})
  void shouldSignWithStandardHmac(int length) {
    byte[] frame = frame(length);
    ByteBuffer log = ByteBuffer.allocateDirect(4096).position(64).put(frame).flip().position(64);

    byte[] sealed = bytes(seal.seal(log, key));

    assertArrayEquals(frame, bytes(log), "Aeron's log is as it was");
    assertEquals(length + 24, sealed.length);
    byte[] signed = Arrays.copyOf(frame, length + 8);
    signed[4] = 'H';
    ByteBuffer.wrap(signed).putLong(length, key.id());
    assertArrayEquals(signed, Arrays.copyOf(sealed, length + 8));
    byte[] mac = Arrays.copyOf(key.newMac().doFinal(signed), 16);
    assertArrayEquals(mac, Arrays.copyOfRange(sealed, length + 8, length + 24));
  }

  @Test
  void shouldOpenWhatWasSignedAndNothingElse() {
    byte[] frame = frame(96);
    byte[] sealed = bytes(seal.seal(ByteBuffer.wrap(frame), key));
    ByteBuffer datagram = received(sealed);

    assertTrue(seal.open(datagram, sealed.length, key));
    assertArrayEquals(frame, bytes(datagram.flip()));

    assertFalse(seal.open(received(sealed), sealed.length, key(2)));
    for (int i = 0; i < 8 * sealed.length; i++) {
      byte[] changed = sealed.clone();
      changed[i / 8] ^= (byte) (1 << i % 8);
      assertFalse(seal.open(received(changed), changed.length, key), "bit " + i);
    }
    assertFalse(seal.open(received(sealed), sealed.length - 1, key), "the last byte is missing");
    assertFalse(DatagramSeal.isSealed(received(frame), frame.length));
  }

  @Test
  void shouldAllocateNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    ByteBuffer frame = ByteBuffer.allocateDirect(96);
    ByteBuffer datagram = ByteBuffer.allocateDirect(200);
    long allocated = Long.MAX_VALUE;
    for (int attempt = 0; attempt < 5; attempt++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 10_000; i++) {
        datagram.clear().put(seal.seal(frame, key));
        assertTrue(seal.open(datagram, datagram.position(), key));
      }
      allocated = Math.min(allocated, threads.getCurrentThreadAllocatedBytes() - before);
    }
    assertTrue(allocated < 10_000, allocated + " bytes for 10,000 datagrams");
  }
}
