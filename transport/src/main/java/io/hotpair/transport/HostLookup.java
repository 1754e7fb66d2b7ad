package io.hotpair.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Finds the addresses of a host; may take as long as a name server does. */
@FunctionalInterface
interface HostLookup {
  /** Those of the system: its hosts file, name servers and so on. */
  HostLookup SYSTEM = UncachedHostLookup::addressesOf;

  /**
   * Finds them.
   *
   * @param name of the host.
   * @return at least one.
   * @throws UnknownHostException if there is none.
   */
  InetAddress[] addressesOf(String name) throws UnknownHostException;
}
