package io.hotpair.transport.socket;

import io.aeron.CommonContext;
import io.aeron.driver.NameResolver;
import io.aeron.driver.media.UdpChannel;
import io.hotpair.transport.channel.HostEndpoints;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Updates a socket's destinations when their hosts get new addresses. Aeron resolves a silent
 * destination's name only every 5 s, which is longer than a node needs to restart and become a hot
 * standby. Use it only on the sender thread. It allocates only while a destination is silent.
 */
final class NamedDestinations {
  /** Longer than the interval between the status messages of an idle receiver. */
  static final long SILENCE_NS = IdleSignals.INTERVAL_NS + TimeUnit.MILLISECONDS.toNanos(500);

  private final List<Destination> destinations = new ArrayList<>();
  private final NameResolver resolver;
  private final BiConsumer<String, InetSocketAddress> onNewAddress;

  private static final class Destination {
    private final String endpoint;
    private InetSocketAddress address;
    private long heardNs;

    private Destination(String endpoint, InetSocketAddress address, long nowNs) {
      this.endpoint = endpoint;
      this.address = address;
      heardNs = nowNs;
    }
  }

  /** The resolver must not block for a name that it has resolved before. */
  NamedDestinations(NameResolver resolver, BiConsumer<String, InetSocketAddress> onNewAddress) {
    this.resolver = resolver;
    this.onNewAddress = onNewAddress;
  }

  /** Adds a destination of the form host:port, unless its host is an IP address. */
  void add(String endpoint, InetSocketAddress address, long nowNs) {
    if (!HostEndpoints.isLiteral(endpoint.substring(0, endpoint.lastIndexOf(':')))) {
      destinations.add(new Destination(endpoint, address, nowNs));
    }
  }

  void onStatusMessage(InetSocketAddress source, long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      Destination destination = destinations.get(i);
      if (destination.address.equals(source)) {
        destination.heardNs = nowNs;
      }
    }
  }

  /** Resolves the names of silent destinations, and reports each changed address. */
  void resolveSilent(long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      Destination destination = destinations.get(i);
      if (nowNs - destination.heardNs > SILENCE_NS) {
        InetSocketAddress address =
            UdpChannel.resolve(
                destination.endpoint, CommonContext.ENDPOINT_PARAM_NAME, true, resolver);
        if (!address.isUnresolved() && !address.equals(destination.address)) {
          destination.address = address;
          onNewAddress.accept(destination.endpoint, address);
        }
      }
    }
  }
}
