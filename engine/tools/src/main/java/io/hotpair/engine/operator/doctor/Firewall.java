package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.internal.host.PortRange;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes one host's inbound rules for nftables. The rules only accept, so they lock nobody out. */
final class Firewall {

  private Firewall() {}

  static List<String> rules(Setup setup, List<InetAddress> clients, PortRange ephemeral) {
    Map<Flow.Purpose, List<Flow>> inbound = new EnumMap<>(Flow.Purpose.class);
    for (Flow flow : Traffic.inbound(setup, clients)) {
      inbound.computeIfAbsent(flow.purpose(), purpose -> new ArrayList<>()).add(flow);
    }
    List<String> rules = new ArrayList<>();
    rules.add(rule("iif lo", "on this host"));
    rules.add(rule("ct state established,related", "replies"));
    if (setup.isMulticast()) {
      rules.add(rule("ip protocol igmp", "group membership"));
    }
    if (setup.address() instanceof Inet6Address) {
      rules.add(rule("icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert }", "neighbours"));
    }
    inbound.forEach(
        (purpose, flows) -> {
          String protocol = flows.get(0).isTcp() ? "tcp" : "udp";
          String ports = set(flows, flow -> flow.port() == 0 ? ephemeral : flow.port());
          rules.add(rule(addresses(setup, flows) + protocol + " dport " + ports, purpose));
        });
    return rules;
  }

  private static String addresses(Setup setup, List<Flow> flows) {
    // Multicast comes from each sender's hotpair.interface, which the other hosts do not know.
    if (flows.get(0).group() != null) {
      return "ip daddr " + set(flows, flow -> flow.group().getHostAddress()) + " ";
    }
    long v6 = flows.stream().filter(flow -> flow.from() instanceof Inet6Address).count();
    boolean isForAll = flows.stream().anyMatch(flow -> flow.from().equals(Traffic.ANY_CLIENT));
    if (isForAll || !setup.hosts().areLiteral() || (v6 > 0 && v6 < flows.size())) {
      return "";
    }
    return (v6 > 0 ? "ip6" : "ip")
        + " saddr "
        + set(flows, flow -> flow.from().getHostAddress())
        + " ";
  }

  private static String set(List<Flow> flows, Function<Flow, Object> element) {
    Stream<String> elements = flows.stream().map(element).map(Object::toString).distinct();
    return elements.collect(Collectors.joining(", ", "{ ", " }"));
  }

  private static String rule(String match, Object purpose) {
    return "insert rule inet filter input " + match + " accept comment \"hotpair " + purpose + "\"";
  }
}
