package io.hotpair.transport;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hosts as channels say them. An IPv6 address may be given with brackets or without. */
final class HostEndpoints {
  private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final String V4 = OCTET + "(?:\\." + OCTET + "){3}";
  private static final String V6 = "\\[[0-9a-fA-F]*:[0-9a-fA-F:.]+]";

  /** Java looks up anything else as a name, even text such as 999.1.1.1. */
  private static final Pattern LITERAL_ENDPOINT =
      Pattern.compile("(" + V4 + "|" + V6 + "):([1-9][0-9]{0,4})");

  private static final int MAX_PORT = 65_535;

  private HostEndpoints() {}

  /**
   * Whether a client may ask for answers at this endpoint. A name would make the node wait for a
   * name server, and a multicast group could share the socket of one of the node's own streams.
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

  /** Whether it is an address, for which nobody need be asked. */
  static boolean isLiteral(String host) {
    return isV6Literal(host) || host.matches("[0-9.]+");
  }

  static boolean isV6Literal(String host) {
    return host.indexOf(':') >= 0;
  }

  /**
   * Where this process listens.
   *
   * @throws TransportException if the host is not known, or its address is good on one link only.
   */
  static String own(String host, int port) {
    return text(resolve(host), port);
  }

  /** Where another process listens: a name stays one, so that it can be looked up again. */
  static String peer(String host, int port) {
    if (isLiteral(host)) {
      return own(host, port);
    }
    if (!host.matches("[A-Za-z0-9._-]+")) {
      throw new TransportException("host '" + host + "' is neither a name nor an address");
    }
    return host + ":" + port;
  }

  /** Whether any of them is known, and has an IPv6 address. */
  static boolean isAnyV6(Collection<String> hosts) {
    return hosts.stream().anyMatch(HostEndpoints::isV6);
  }

  private static boolean isV6(String host) {
    try {
      return InetAddress.getByName(host) instanceof Inet6Address;
    } catch (UnknownHostException e) {
      return false;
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
