package io.hotpair.engine.kv;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A key and its value. The backing arrays grow but never shrink, so that an entry can be reused.
 */
final class Entry {
  private static final byte[] NOTHING = {};

  private final UnsafeBuffer key = new UnsafeBuffer(NOTHING);
  private final UnsafeBuffer value = new UnsafeBuffer(NOTHING);
  private int keyLength;
  private int valueLength;
  private long keyHash;
  private long digest;

  /** The next entry in the bucket or in the free list. */
  Entry next;

  UnsafeBuffer key() {
    return key;
  }

  int keyLength() {
    return keyLength;
  }

  long keyHash() {
    return keyHash;
  }

  UnsafeBuffer value() {
    return value;
  }

  int valueLength() {
    return valueLength;
  }

  /** Returns a hash of the key and the value. */
  long digest() {
    return digest;
  }

  void setKey(long hash, DirectBuffer from, int offset, int length) {
    copy(key, from, offset, length);
    keyLength = length;
    keyHash = hash;
  }

  void setValue(DirectBuffer from, int offset, int length) {
    copy(value, from, offset, length);
    valueLength = length;
    digest = ByteHash.hash(keyHash, from, offset, length);
  }

  boolean hasKey(long hash, DirectBuffer buffer, int offset, int length) {
    return keyHash == hash && keyLength == length && equal(key, buffer, offset, length);
  }

  boolean hasValue(DirectBuffer buffer, int offset, int length) {
    return valueLength == length && equal(value, buffer, offset, length);
  }

  private static boolean equal(DirectBuffer held, DirectBuffer buffer, int offset, int length) {
    int i = 0;
    for (; i + Long.BYTES <= length; i += Long.BYTES) {
      if (held.getLong(i) != buffer.getLong(offset + i)) {
        return false;
      }
    }
    for (; i < length; i++) {
      if (held.getByte(i) != buffer.getByte(offset + i)) {
        return false;
      }
    }
    return true;
  }

  /** Compares keys lexicographically as unsigned bytes. */
  static int compareKeys(Entry left, Entry right) {
    return Arrays.compareUnsigned(
        left.key.byteArray(), 0, left.keyLength, right.key.byteArray(), 0, right.keyLength);
  }

  private static void copy(UnsafeBuffer to, DirectBuffer from, int offset, int length) {
    if (to.capacity() < length) {
      to.wrap(new byte[length]);
    }
    to.putBytes(0, from, offset, length);
  }
}
