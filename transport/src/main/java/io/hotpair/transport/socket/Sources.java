package io.hotpair.transport.socket;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/** Decodes the source addresses that the kernel writes, and caches them. Not thread-safe. */
final class Sources {
  /** The length of a struct sockaddr_in6, which also has room for a struct sockaddr_in. */
  static final int LENGTH = 28;

  private static final short AF_INET = 2;
  private static final int PORT = 2;
  private static final int V4_ADDRESS = 4;
  private static final int V6_ADDRESS = 8;
  private static final int V6_SCOPE = 24;

  /** Exceeds the number of clients of a node. */
  private static final int MAX_SOURCES = 8192;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private record Source(long head, long high, long low, InetSocketAddress address) {}

  private final Long2ObjectHashMap<Source> byHash = new Long2ObjectHashMap<>();
  private final DirectBuffer raw;

  Sources(DirectBuffer raw) {
    this.raw = raw;
  }

  /** Returns the address that the buffer holds now. */
  InetSocketAddress current() {
    boolean isV4 = raw.getShort(0) == AF_INET;
    long head = (long) raw.getInt(isV4 ? V4_ADDRESS : V6_SCOPE) << Integer.SIZE;
    head |= Integer.toUnsignedLong(raw.getInt(0));
    long high = isV4 ? 0 : raw.getLong(V6_ADDRESS);
    long low = isV4 ? 0 : raw.getLong(V6_ADDRESS + Long.BYTES);
    long hash = (high * MULTIPLIER + low) * MULTIPLIER + head;
    Source known = byHash.get(hash);
    if (known == null || known.head != head || known.high != high || known.low != low) {
      if (byHash.size() == MAX_SOURCES) {
        byHash.clear(); // most of them have gone long ago
      }
      known = new Source(head, high, low, decode(isV4));
      byHash.put(hash, known);
    }
    return known.address;
  }

  private InetSocketAddress decode(boolean isV4) {
    byte[] bytes = new byte[isV4 ? Integer.BYTES : 2 * Long.BYTES];
    raw.getBytes(isV4 ? V4_ADDRESS : V6_ADDRESS, bytes);
    int scope = isV4 ? 0 : raw.getInt(V6_SCOPE);
    try {
      return new InetSocketAddress(
          scope == 0
              ? InetAddress.getByAddress(bytes)
              : Inet6Address.getByAddress(null, bytes, scope),
          Short.toUnsignedInt(raw.getShort(PORT, ByteOrder.BIG_ENDIAN)));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address has 4 or 16 bytes", e);
    }
  }
}
