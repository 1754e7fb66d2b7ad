package io.hotpair.transport.socket;

import static io.hotpair.transport.socket.NamedDestinations.SILENCE_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamedDestinationsTest {
  private final List<String> changes = new ArrayList<>();
  private InetAddress resolved;
  private final NamedDestinations destinations =
      new NamedDestinations(
          (name, parameter, isAgain) -> resolved,
          (endpoint, to) -> changes.add(endpoint + " " + to.getAddress().getHostAddress()));

  @Test
  void shouldFollowANameOnlyOnceItsHostIsSilent() throws UnknownHostException {
    InetSocketAddress former = new InetSocketAddress(loopback(1), 4000);
    destinations.add("node-b.test:4000", former, 0);
    destinations.add("127.0.0.1:4001", new InetSocketAddress(loopback(1), 4001), 0);
    resolved = loopback(2);
    destinations.onStatusMessage(former, SILENCE_NS);
    destinations.resolveSilent(2 * SILENCE_NS);
    assertEquals(List.of(), changes);

    resolved = null;
    destinations.resolveSilent(2 * SILENCE_NS + 1);
    assertEquals(List.of(), changes, "the last address stays while the name is unknown");

    resolved = loopback(2);
    destinations.resolveSilent(2 * SILENCE_NS + 2);
    destinations.resolveSilent(2 * SILENCE_NS + 3);
    assertEquals(List.of("node-b.test:4000 127.0.0.2"), changes);
  }

  private static InetAddress loopback(int host) throws UnknownHostException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host});
  }
}
