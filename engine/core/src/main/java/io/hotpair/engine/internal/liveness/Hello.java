package io.hotpair.engine.internal.liveness;

import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.WireKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;

/**
 * The only message that a node sends on a liveness connection. The message identifies the node, and
 * has four big-endian fields of 8 bytes each: magic number with version, cluster id, node id and
 * incarnation.
 *
 * <p>If signing keys are configured, the watchdog first sends an 8-byte nonce. The node then
 * appends an 8-byte key id and a signature to its message. The signature is an HMAC-SHA-256 of the
 * message, nonce and key id, truncated to 128 bits. A recorded message therefore cannot be replayed
 * on another connection.
 */
final class Hello {
  static final int LENGTH = 4 * Long.BYTES;

  static final int NONCE_LENGTH = Long.BYTES;
  private static final int TAG_LENGTH = 16;
  static final int SIGNED_LENGTH = LENGTH + Long.BYTES + TAG_LENGTH;

  /** The magic number, which is the ASCII text "HOTPLIF" followed by the version, 2. */
  private static final long MAGIC = 0x484F54504C494602L;

  private Hello() {}

  /** Writes the message at the buffer's position. */
  static void write(ByteBuffer to, long clusterId, int nodeId, long incarnation) {
    to.putLong(MAGIC).putLong(clusterId).putLong(nodeId).putLong(incarnation);
  }

  /**
   * Returns whether the buffer holds a valid message of this version from a node of the given
   * cluster.
   */
  static boolean isSound(ByteBuffer from, long clusterId) {
    long nodeId = from.getLong(2 * Long.BYTES);
    return from.getLong(0) == MAGIC
        && from.getLong(Long.BYTES) == clusterId
        && nodeId == (int) nodeId
        && nodeId >= 0;
  }

  static int nodeId(ByteBuffer from) {
    return (int) from.getLong(2 * Long.BYTES);
  }

  static long incarnation(ByteBuffer from) {
    return from.getLong(3 * Long.BYTES);
  }

  /**
   * Appends the key id and the signature to the message at the start of the buffer.
   *
   * @param number the watchdog's nonce
   */
  static void sign(ByteBuffer hello, ByteBuffer number, long keyId, Mac mac) {
    hello.putLong(LENGTH, keyId);
    hello.put(LENGTH + Long.BYTES, tag(hello, number, mac), 0, TAG_LENGTH);
  }

  /** Returns whether the message and this connection's nonce were signed with one of the keys. */
  static boolean isSigned(ByteBuffer from, ByteBuffer number, KeyRing keys) {
    WireKey key = keys.find(from.getLong(LENGTH));
    if (key == null) {
      return false;
    }
    byte[] said = new byte[TAG_LENGTH];
    from.get(LENGTH + Long.BYTES, said);
    return MessageDigest.isEqual(said, Arrays.copyOf(tag(from, number, key.newMac()), TAG_LENGTH));
  }

  private static byte[] tag(ByteBuffer hello, ByteBuffer number, Mac mac) {
    byte[] signed = new byte[LENGTH + NONCE_LENGTH + Long.BYTES];
    hello.get(0, signed, 0, LENGTH);
    number.get(0, signed, LENGTH, NONCE_LENGTH);
    hello.get(LENGTH, signed, LENGTH + NONCE_LENGTH, Long.BYTES);
    return mac.doFinal(signed);
  }
}
