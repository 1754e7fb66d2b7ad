package io.hotpair.transport.keys;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A shared secret with which processes authenticate each other's datagrams. Every datagram carries
 * the key's id, which reveals nothing about the secret. Immutable.
 */
public final class WireKey {
  /** The length of a key in bytes, which equals the length of a SHA-256 hash. */
  public static final int LENGTH = 32;

  private static final String ALGORITHM = "HmacSHA256";

  /** The block size of SHA-256. RFC 2104 pads a key to this length. */
  static final int BLOCK = 64;

  private static final byte INNER = 0x36;
  private static final byte OUTER = 0x5c;

  private final String owner;
  private final byte[] secret;
  private final byte[] inner;
  private final byte[] outer;
  private final long id;

  /**
   * Creates a client key or a cluster key.
   *
   * @param owner the client's name, or an empty string for a cluster key.
   * @param secret {@link #LENGTH} unpredictable bytes.
   */
  public WireKey(String owner, byte[] secret) {
    this.owner = owner;
    if (secret.length != LENGTH) {
      throw new IllegalArgumentException("a key has " + LENGTH + " bytes, not " + secret.length);
    }
    this.secret = secret.clone();
    inner = padded(INNER);
    outer = padded(OUTER);
    byte[] name = newMac().doFinal("hotpair key id".getBytes(StandardCharsets.US_ASCII));
    id = Long.parseUnsignedLong(HexFormat.of().formatHex(name, 0, Long.BYTES), 16);
  }

  /** Returns the name of the client that owns this key, or an empty string for a cluster key. */
  public String owner() {
    return owner;
  }

  /** Returns the key's id, which is not secret. */
  public long id() {
    return id;
  }

  /** Formats a key id as hexadecimal digits. */
  public static String text(long id) {
    return HexFormat.of().toHexDigits(id);
  }

  /**
   * Returns a new HMAC-SHA-256 instance for this key. It allocates, so use it only for infrequent
   * messages.
   */
  public Mac newMac() {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret, ALGORITHM));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + ALGORITHM, e);
    }
  }

  private byte[] padded(byte with) {
    byte[] padded = Arrays.copyOf(secret, BLOCK);
    for (int i = 0; i < BLOCK; i++) {
      padded[i] ^= with;
    }
    return padded;
  }

  /** Copies the padded key to the start of the inputs for the HMAC's inner and outer digests. */
  void begin(byte[] innerText, byte[] outerText) {
    System.arraycopy(inner, 0, innerText, 0, BLOCK);
    System.arraycopy(outer, 0, outerText, 0, BLOCK);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof WireKey key
        && Arrays.equals(secret, key.secret)
        && owner.equals(key.owner);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(id);
  }

  /** Returns the key's id, so that the secret never appears in a log. */
  @Override
  public String toString() {
    return text(id);
  }
}
