package io.hotpair.engine.operator.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Meets the other hosts' doctors on a port of their own, and tests the paths to them. The cluster's
 * ports are bound only after the doctor of every server has reported that nothing runs there.
 */
final class NetworkChecks {
  private static final long ROUND_MS = 20;
  private static final int ROUNDS_PER_HELLO = 5;
  private static final int FINAL_HELLOS = 8;
  private static final int MAX_STRANGERS = 8;
  private static final Duration MAX_OVERTIME = Duration.ofSeconds(30);

  private final Setup setup;
  private final List<Flow> inbound;
  private final Map<InetAddress, List<Flow>> outbound = new LinkedHashMap<>();
  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private final Set<Finding> strangers = new LinkedHashSet<>();
  private final List<Finding> findings = new ArrayList<>();
  private Peer.Ports ports = Peer.Ports.WAITING;

  NetworkChecks(Setup setup, List<InetAddress> clients) {
    this.setup = setup;
    for (Flow flow : Traffic.of(setup.hosts(), clients)) {
      if (flow.from().equals(setup.address()) && !flow.to().equals(setup.address())) {
        outbound.computeIfAbsent(flow.to(), host -> new ArrayList<>()).add(flow);
      }
    }
    inbound = Traffic.inbound(setup, clients).stream().filter(Flow::hasClusterPort).toList();
  }

  boolean hasPeers() {
    return !outbound.isEmpty();
  }

  /** Checks whether this host's ports are free. Call it before {@link #run}. */
  Finding ownPorts(Kernel kernel) {
    Optional<Flow> taken = inbound.stream().filter(kernel::isBound).findFirst();
    boolean isRunning = setup.isRunning();
    if (taken.isEmpty() && !isRunning) {
      return Finding.ok("own ports", "This host's ports are free.");
    }
    ports = Peer.Ports.CLOSED;
    if (isRunning) {
      return Finding.skip("own ports", "A Hotpair process is running with this hotpair.dir.");
    }
    String text =
        taken.get() + " is in use. Find the program with 'ss -tulpn', or change hotpair.port.base.";
    // Several programs can share a multicast port.
    return taken.get().group() == null
        ? Finding.fail("own ports", text)
        : Finding.warn("own ports", text);
  }

  List<Finding> run(Duration wait, Clock clock) {
    try (Sockets sockets = new Sockets(setup)) {
      long id = new SecureRandom().nextLong() | 1;
      Peer.Local local = new Peer.Local(id, setup, new Agreement(setup), sockets, clock);
      outbound.forEach((host, flows) -> peers.put(host.getHostAddress(), new Peer(local, flows)));
      exchange(local, wait);
      findings.addAll(strangers);
      peers.values().forEach(peer -> findings.addAll(peer.findings()));
    } catch (IOException e) {
      findings.add(
          Finding.fail(
              "own ports",
              "A socket failed (" + e.getMessage() + "). Run only one doctor on each host."));
    } catch (UnsupportedAddressTypeException e) {
      findings.add(
          Finding.fail(
              "contact", "The doctor cannot test between IPv4 and IPv6 hosts. Use --local."));
    } finally {
      peers.values().forEach(Peer::close);
    }
    return findings;
  }

  private void exchange(Peer.Local local, Duration wait) throws IOException {
    long waitEndNs = System.nanoTime() + wait.toNanos();
    for (int round = 0; System.nanoTime() - waitEndNs < MAX_OVERTIME.toNanos(); round++) {
      boolean isWaitOver = System.nanoTime() - waitEndNs > 0;
      if (ports == Peer.Ports.WAITING) {
        decidePorts(local.sockets(), isWaitOver);
      }
      peers.values().forEach(peer -> peer.probe(ports));
      if (peers.values().stream().allMatch(peer -> peer.isOver(isWaitOver))) {
        break;
      }
      if (round % ROUNDS_PER_HELLO == 0) {
        greet(local);
      }
      receive(local.sockets());
    }
    // Nothing acknowledges the last message, so repeat it.
    for (int i = 0; i < FINAL_HELLOS; i++) {
      greet(local);
    }
  }

  private void receive(Sockets sockets) throws IOException {
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ROUND_MS);
    for (long ms = ROUND_MS;
        ms > 0;
        ms = TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime())) {
      sockets.poll(ms, this::onMessage);
    }
  }

  private void decidePorts(Sockets sockets, boolean isWaitOver) throws IOException {
    List<Peer> servers = peers.values().stream().filter(Peer::isServer).toList();
    if (servers.stream().anyMatch(peer -> peer.ports() == Peer.Ports.CLOSED)) {
      ports = Peer.Ports.CLOSED;
    } else if (servers.stream().allMatch(Peer::isMet)) {
      // A process may have started while this doctor was waiting.
      ports = setup.isRunning() ? Peer.Ports.CLOSED : Peer.Ports.OPEN;
    } else if (isWaitOver) {
      ports = Peer.Ports.CLOSED;
    }
    if (ports == Peer.Ports.OPEN) {
      sockets.listen(inbound);
    }
  }

  private void greet(Peer.Local local) {
    Map<String, String> facts = new HashMap<>(local.agreement().facts());
    facts.put(Peer.ADDRESS, setup.address().getHostAddress());
    facts.put(Peer.PORTS, ports.name());
    facts.put(Peer.ANSWER_PORT, Integer.toHexString(local.sockets().answerPort()));
    peers.values().forEach(peer -> peer.greet(facts));
  }

  private void onMessage(Sockets.Received received) {
    if (received.message().kind() != DoctorMessage.Kind.HELLO) {
      peers.values().forEach(peer -> peer.onMessage(received));
      return;
    }
    String source = received.source().getAddress().getHostAddress();
    String claimed = received.message().facts().getOrDefault(Peer.ADDRESS, source);
    if (source.equals(claimed) && peers.containsKey(source)) {
      peers.get(source).onHello(received.message());
    } else if (strangers.size() < MAX_STRANGERS) {
      String text =
          source.equals(claimed)
              ? " is not configured, and got no reply. Add it to the settings, or give --client."
              : " is behind NAT as "
                  + source
                  + ". Hotpair needs a route without address translation.";
      strangers.add(Finding.warn("contact", "The host " + claimed + text));
    }
  }
}
