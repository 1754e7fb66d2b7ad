package io.hotpair.transport.channel;

import io.hotpair.transport.TransportException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and validates the endpoints in channel URIs. IPv6 addresses may be given with or without
 * brackets.
 */
public final class HostEndpoints {
  private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final String V4 = OCTET + "(?:\\." + OCTET + "){3}";
  private static final String V6 = "\\[[0-9a-fA-F]*:[0-9a-fA-F:.]+]";

  /**
   * Matches an IP address and a port. Java would resolve any other text as a host name, even
   * 999.1.1.1.
   */
  private static final Pattern LITERAL_ENDPOINT =
      Pattern.compile("(" + V4 + "|" + V6 + "):([1-9][0-9]{0,4})");

  private static final int MAX_PORT = 65_535;

  private HostEndpoints() {}

  /**
   * Returns whether a client may request answers at this endpoint. Host names are refused, because
   * the node would have to wait for a name server. Multicast groups are refused, because they could
   * share a socket with one of the node's own streams.
   */
  static boolean isUnicastEndpoint(String endpoint) {
    Matcher matcher = LITERAL_ENDPOINT.matcher(endpoint);
    try {
      return matcher.matches()
          && Integer.parseInt(matcher.group(2)) <= MAX_PORT
          && !InetAddress.getByName(matcher.group(1)).isMulticastAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Returns whether the host is an IP address, which needs no name lookup. */
  public static boolean isLiteral(String host) {
    return isV6Literal(host) || host.matches("[0-9.]+");
  }

  static boolean isV6Literal(String host) {
    return host.indexOf(':') >= 0;
  }

  /**
   * Returns the resolved endpoint on which this process listens.
   *
   * @throws TransportException if the host cannot be resolved, or has a link-local address.
   */
  static String own(String host, int port) {
    return text(resolve(host), port);
  }

  /**
   * Returns the endpoint of another process. A host name is left unresolved, so that it can be
   * looked up again later.
   */
  static String peer(String host, int port) {
    if (isLiteral(host)) {
      return own(host, port);
    }
    if (!host.matches("[A-Za-z0-9._-]+")) {
      throw new TransportException("host '" + host + "' is neither a name nor an address");
    }
    return host + ":" + port;
  }

  /** Returns whether any of the hosts has an IPv6 address, or no address yet. */
  static boolean mayBeV6(Collection<String> hosts) {
    return hosts.stream().anyMatch(HostEndpoints::mayBeV6);
  }

  private static boolean mayBeV6(String host) {
    try {
      return InetAddress.getByName(host) instanceof Inet6Address;
    } catch (UnknownHostException e) {
      return LocalAddresses.hasV6();
    }
  }

  private static InetAddress resolve(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      if (address instanceof Inet6Address && address.isLinkLocalAddress()) {
        throw new TransportException(
            "host "
                + host
                + " is a link-local address, which is ambiguous between links. Give a routable"
                + " address, such as fd00::1");
      }
      return address;
    } catch (UnknownHostException e) {
      throw new TransportException(
          "host " + host + " cannot be resolved. Correct its name, or give its address", e);
    }
  }

  private static String text(InetAddress address, int port) {
    String text = address.getHostAddress();
    return (address instanceof Inet6Address ? "[" + text + "]" : text) + ":" + port;
  }
}
