package io.hotpair.transport.streams;

import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.LocalAddresses;
import io.hotpair.transport.channel.Topology;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds a client's next address, once its host has lost the current one (N6). Not thread-safe. */
final class AnswerAddress {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Topology topology;
  private final String configured;

  /** The address that went away first, until the client is back on it. */
  private @Nullable InetAddress lost;

  private long nextLookNs = System.nanoTime() + INTERVAL_NS;

  AnswerAddress(Topology topology, String configured) {
    this.topology = topology;
    this.configured = configured;
  }

  /** A look at the interfaces is slow, so call this only while no node reaches the client. */
  boolean isLookDue() {
    long nowNs = System.nanoTime();
    if (nowNs - nextLookNs < 0) {
      return false;
    }
    nextLookNs = nowNs + INTERVAL_NS;
    return true;
  }

  /**
   * Returns the address that replaces the one in {@code endpoint}, if the host has lost it. A
   * replacement may be on a network that reaches no node, so it yields to any better choice.
   */
  Optional<String> successorOf(String endpoint) {
    try {
      InetAddress current = InetAddress.getByName(endpoint.substring(0, endpoint.lastIndexOf(':')));
      if (isOwn(current) && (lost == null || lost.equals(current))) {
        lost = null;
        return Optional.empty(); // without a lookup of the nodes' names, which may block
      }
      if (lost == null) {
        lost = current;
      }
      String next = LocalAddresses.forAnswers(topology, configured);
      InetAddress address = InetAddress.getByName(next);
      return isOwn(address) && !address.equals(current) ? Optional.of(next) : Optional.empty();
    } catch (TransportException | UnknownHostException e) {
      return Optional.empty(); // the network is still down
    }
  }

  /** A successful bind would prove nothing on a host with net.ipv4.ip_nonlocal_bind. */
  private static boolean isOwn(InetAddress address) {
    return address.isLoopbackAddress()
        || address.isAnyLocalAddress()
        || LocalAddresses.interfaceOf(address).isPresent();
  }
}
