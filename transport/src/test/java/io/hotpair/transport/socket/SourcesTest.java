package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SourcesTest {
  private final UnsafeBuffer raw = new UnsafeBuffer(new byte[Sources.LENGTH]);
  private final Sources sources = new Sources(raw);

  /** Writes an address as the kernel does, and checks how it is decoded. */
  private InetSocketAddress decode(String host, int port) throws UnknownHostException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
    raw.putShort(2, (short) port, ByteOrder.BIG_ENDIAN);
    if (address.getAddress() instanceof Inet6Address v6) {
      raw.putShort(0, (short) 10);
      raw.putInt(4, 0);
      raw.putBytes(8, v6.getAddress());
      raw.putInt(24, v6.getScopeId());
    } else {
      raw.putShort(0, (short) 2);
      raw.putBytes(4, address.getAddress().getAddress());
    }
    InetSocketAddress decoded = sources.current();
    assertEquals(address.toString(), decoded.toString()); // equals() ignores the scope
    return decoded;
  }

  @Test
  void shouldDistinguishAndCacheSourcesThatDifferInOnePart() throws UnknownHostException {
    String[] hosts = {
      "127.0.0.1", "127.0.0.2", "fd00::1", "fd00::2", "fd01::1", "fe80::1%1", "fe80::1%2"
    };
    InetSocketAddress[] first = new InetSocketAddress[hosts.length];
    for (int i = 0; i < hosts.length; i++) {
      first[i] = decode(hosts[i], 40_000);
      decode(hosts[i], 40_001);
    }
    for (int i = 0; i < hosts.length; i++) {
      assertSame(first[i], decode(hosts[i], 40_000));
    }
  }

  @Test
  void shouldBoundTheCache() throws UnknownHostException {
    InetSocketAddress first = decode("127.0.0.1", 1);
    for (int port = 2; port < 9_000; port++) {
      decode("127.0.0.1", port);
    }
    assertNotSame(first, decode("127.0.0.1", 1));
  }
}
