package io.hotpair.gateway.access;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** A MoldUDP64 session, which is one history of one stream (O11). Immutable. */
public final class FeedSession {
  public static final int LENGTH = 10;

  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  private final long clusterId;
  private final long lossEpoch;
  private final byte[] bytes = new byte[LENGTH];

  /** Publishers of different releases must agree, so the derivation must not change. */
  public FeedSession(long clusterId, String stream, long lossEpoch) {
    this.clusterId = clusterId;
    this.lossEpoch = lossEpoch;
    BigInteger rest = new BigInteger(1, sha256(clusterId + " " + stream + " " + lossEpoch));
    BigInteger base = BigInteger.valueOf(DIGITS.length());
    for (int i = 0; i < LENGTH; i++, rest = rest.divide(base)) {
      bytes[i] = (byte) DIGITS.charAt(rest.mod(base).intValue());
    }
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  public boolean is(long otherClusterId, long otherLossEpoch) {
    return clusterId == otherClusterId && lossEpoch == otherLossEpoch;
  }

  public boolean is(FeedSession other) {
    return is(other.clusterId, other.lossEpoch);
  }

  /** Returns whether a node reports another cluster, or a later loss. */
  public boolean isOutdatedBy(long otherClusterId, long otherLossEpoch) {
    return clusterId != otherClusterId || lossEpoch < otherLossEpoch;
  }

  /** Writes the ten bytes at the buffer's position. */
  public void putInto(ByteBuffer buffer) {
    buffer.put(bytes);
  }

  public boolean begins(ByteBuffer packet) {
    return Arrays.equals(bytes, 0, LENGTH, packet.array(), 0, LENGTH);
  }

  @Override
  public String toString() {
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
