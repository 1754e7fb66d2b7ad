package io.hotpair.transport.keys;

import io.aeron.driver.Configuration;
import io.aeron.protocol.HeaderFlyweight;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.TimeUnit;

/**
 * Signs outgoing datagrams and verifies incoming datagrams. The signature follows Aeron's bytes. It
 * consists of a key id and an HMAC-SHA-256 of all preceding bytes, truncated to 128 bits as in RFC
 * 4868. A signed datagram has its own version byte, so that a driver without keys does not mistake
 * it for an Aeron datagram.
 *
 * <p>The HMAC is computed from two plain digests, because {@link javax.crypto.Mac} allocates on
 * every call. Not thread-safe. It does not allocate.
 */
public final class DatagramSeal {
  static final byte VERSION = 'H';

  private static final int TAG_LENGTH = 16;

  /** The number of bytes that a signature adds to a datagram. */
  public static final int LENGTH = Long.BYTES + TAG_LENGTH;

  private static final int WARM_UP_LENGTH = 128;
  private static final int WARM_UP_ROUND = 100;
  private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The target time for two signatures during warm-up. Only code from the top JIT tier is this
   * fast.
   */
  private static final long COMPILED_NS = 5_000;

  private static final VarHandle LONG =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final MessageDigest sha256 = sha256();
  private final byte[] inner = new byte[WireKey.BLOCK + Configuration.MAX_UDP_PAYLOAD_LENGTH];
  private final byte[] outer = new byte[WireKey.BLOCK + WireKey.LENGTH];
  private final byte[] tag = new byte[WireKey.LENGTH];
  private final ByteBuffer sealed = ByteBuffer.allocateDirect(Configuration.MAX_UDP_PAYLOAD_LENGTH);

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /**
   * Runs the signing code until the JIT has compiled it, before any traffic depends on it. A
   * signature takes up to a millisecond when interpreted, and less than half a microsecond when
   * compiled.
   */
  public void warmUp(WireKey key) {
    ByteBuffer frame = ByteBuffer.allocate(WARM_UP_LENGTH);
    long beginNs = System.nanoTime();
    long nowNs = beginNs;
    long roundNs = Long.MAX_VALUE;
    while (roundNs > WARM_UP_ROUND * COMPILED_NS && nowNs - beginNs < WARM_UP_NS) {
      for (int i = 0; i < WARM_UP_ROUND; i++) {
        ByteBuffer datagram = seal(frame, key);
        open(datagram.position(datagram.limit()), datagram.limit(), key);
      }
      long lastNs = nowNs;
      nowNs = System.nanoTime();
      roundNs = nowNs - lastNs;
    }
  }

  /** Returns a signed copy of a frame. The frame's own buffer is not modified. */
  public ByteBuffer seal(ByteBuffer frame, WireKey key) {
    int length = frame.remaining();
    sealed.clear();
    sealed.put(0, frame, frame.position(), length);
    sealed.put(HeaderFlyweight.VERSION_FIELD_OFFSET, VERSION);
    LONG.set(sealed, length, key.id());
    sign(sealed, length + Long.BYTES, key);
    sealed.put(length + Long.BYTES, tag, 0, TAG_LENGTH);
    return sealed.limit(length + LENGTH);
  }

  public static boolean isSealed(ByteBuffer datagram, int length) {
    return length >= HeaderFlyweight.MIN_HEADER_LENGTH + LENGTH
        && datagram.get(HeaderFlyweight.VERSION_FIELD_OFFSET) == VERSION;
  }

  /** Returns the id of the key that a signed datagram claims to be signed with. */
  public static long keyId(ByteBuffer datagram, int length) {
    return (long) LONG.get(datagram, length - LENGTH);
  }

  /**
   * Verifies a datagram and strips its signature. Returns false if the datagram was not signed with
   * this key.
   */
  public boolean open(ByteBuffer datagram, int length, WireKey key) {
    int signed = length - TAG_LENGTH;
    sign(datagram, signed, key);
    // Compare in constant time, so that timing does not reveal how much of a guess was right.
    int difference = 0;
    for (int i = 0; i < TAG_LENGTH; i++) {
      difference |= tag[i] ^ datagram.get(signed + i);
    }
    if (difference != 0) {
      return false;
    }
    datagram.put(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
    datagram.position(length - LENGTH);
    return true;
  }

  private void sign(ByteBuffer datagram, int length, WireKey key) {
    key.begin(inner, outer);
    datagram.get(0, inner, WireKey.BLOCK, length);
    try {
      sha256.update(inner, 0, WireKey.BLOCK + length);
      sha256.digest(outer, WireKey.BLOCK, WireKey.LENGTH);
      sha256.update(outer, 0, outer.length);
      sha256.digest(tag, 0, tag.length);
    } catch (DigestException e) {
      throw new IllegalStateException("a digest of SHA-256 has " + WireKey.LENGTH + " bytes", e);
    }
  }
}
