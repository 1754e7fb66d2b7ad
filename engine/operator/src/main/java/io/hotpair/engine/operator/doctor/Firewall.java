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

  static List<String> rules(
      Setup setup, List<InetAddress> clients, PortRange ephemeral, int consolePort) {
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
    inbound.forEach((purpose, flows) -> {
      String protocol = flows.get(0).isTcp() ? "tcp" : "udp";
      String ports = set(flows, flow -> flow.port() == 0 ? ephemeral : flow.port());
      rules.add(rule(groups(flows) + protocol + " dport " + ports, purpose));
    });
    for (Listener listener : Listener.of(setup)) {
      if (listener.isForOtherHosts()) {
        rules.add(rule("tcp dport " + listener.address().getPort(), listener.purpose()));
      }
    }
    if (consolePort != 0 && setup.role() != Setup.Role.CLIENT) {
      rules.add(rule("tcp dport " + consolePort, "console"));
    }
    return rules;
  }

  /** No rule names a source, because a host with several addresses may send from any of them. */
  private static String groups(List<Flow> flows) {
    return flows.get(0).group() == null
        ? ""
        : "ip daddr " + set(flows, flow -> flow.group().getHostAddress()) + " ";
  }

  private static String set(List<Flow> flows, Function<Flow, Object> element) {
    Stream<String> elements = flows.stream().map(element).map(Object::toString).distinct();
    return elements.collect(Collectors.joining(", ", "{ ", " }"));
  }

  private static String rule(String match, Object purpose) {
    return "insert rule inet filter input " + match + " accept comment \"hotpair " + purpose + "\"";
  }
}
