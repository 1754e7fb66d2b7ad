package io.hotpair.transport.channel;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Resolves host names. A lookup may block for as long as the name server takes. */
@FunctionalInterface
public interface HostLookup {
  /** Uses the system's resolver, including its hosts file and name servers. */
  HostLookup SYSTEM = UncachedHostLookup::addressesOf;

  /**
   * Returns at least one address of a host.
   *
   * @throws UnknownHostException if the host has no address.
   */
  InetAddress[] addressesOf(String name) throws UnknownHostException;
}
