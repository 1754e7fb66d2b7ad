package io.hotpair.kubernetes;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Network namespaces on a bridge that leads nowhere else, and a hosts file as their DNS. */
final class PodNetwork implements AutoCloseable {
  private final String bridge = "hp-pods-" + ProcessHandle.current().pid();
  private final Set<String> namespaces = new HashSet<>();
  private final Map<String, String> addresses = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
  private final Path hostsFile;
  private int lastHost;

  record Port(String namespace, String address) {
    List<String> enter() {
      return List.of("nsenter", "--net=/run/netns/" + namespace);
    }
  }

  PodNetwork(Path hostsFile) {
    this.hostsFile = hostsFile;
    addNamespace(bridge);
    ip(bridge, "link add name lan up type bridge");
  }

  private void addNamespace(String name) {
    Program.of("ip", "netns", "add", name).expect(0);
    namespaces.add(name);
    ip(name, "link set lo up");
  }

  private static void ip(String namespace, String command) {
    Program.of("ip", "-n", namespace, command.split(" ", -1)).expect(0);
  }

  /** Returns a namespace with an address that no pod has had before. */
  Port attach() {
    int host = ++lastHost;
    Port port = new Port(bridge + "-" + host, "10.87.0." + host);
    addNamespace(port.namespace());
    ip(bridge, "link add p" + host + " type veth peer name eth0 netns " + port.namespace());
    ip(bridge, "link set p" + host + " master lan up");
    ip(port.namespace(), "address add " + port.address() + "/24 dev eth0");
    ip(port.namespace(), "link set eth0 up");
    return port;
  }

  void detach(Port port) {
    ip(port.namespace(), "link delete eth0");
  }

  void publish(String name, Port port) throws IOException {
    addresses.put(name, port.address());
    Path draft = hostsFile.resolveSibling("hosts.new");
    Files.write(draft, addresses.keySet().stream().map(n -> addresses.get(n) + " " + n).toList());
    Files.move(draft, hostsFile, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    namespaces.forEach(name -> Program.of("ip", "netns", "delete", name).expect(0));
  }
}
