package io.hotpair.engine.operator.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The exchange with the doctor on one other host. */
final class Peer implements AutoCloseable {
  static final String ADDRESS = "address";
  static final String PORTS = "ports";
  static final String ANSWER_PORT = "answers";
  private static final String FAILURE = "failure";
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

  /** Whether a doctor listens on the cluster's ports. Only WAITING ever changes. */
  enum Ports {
    WAITING,
    OPEN,
    CLOSED
  }

  /** This host's side of every exchange. */
  record Local(long id, Setup setup, Agreement agreement, Sockets sockets, Clock clock) {}

  private final Local local;

  /** The flows to the peer. The first goes to the doctors' port. */
  private final List<Flow> flows;

  private List<Probe> probes = List.of();
  private long id;
  private Map<String, String> facts = Map.of();
  private boolean isMet;
  private long heardNs;
  private String sendError = "";

  /** Null until this doctor has finished its probes. */
  private List<Finding> results;

  /** The first failure that the peer found, or an empty string. Null until the peer is done. */
  private String failure;

  Peer(Local local, List<Flow> flows) {
    this.local = local;
    this.flows = flows;
  }

  InetAddress address() {
    return flows.get(0).to();
  }

  boolean isServer() {
    return local.setup().hosts().servers().contains(address());
  }

  boolean isMet() {
    return isMet;
  }

  Ports ports() {
    if (!isMet || Ports.WAITING.name().equals(facts.get(PORTS))) {
      return isMet && !local.agreement().isWiredLike(facts) ? Ports.CLOSED : Ports.WAITING;
    }
    boolean isOpen = Ports.OPEN.name().equals(facts.get(PORTS));
    return isOpen && local.agreement().isWiredLike(facts) ? Ports.OPEN : Ports.CLOSED;
  }

  void onHello(DoctorMessage hello) {
    if (hello.from() != id) { // The first greeting, or the operator has restarted that doctor.
      close();
      Setup setup = local.setup();
      probes =
          flows.stream().map(flow -> new Probe(flow, setup.mtu(), setup.sendsBursts())).toList();
      id = hello.from();
      isMet = false;
      results = null;
      failure = null;
    }
    facts = hello.facts();
    isMet |= id != 0 && hello.to() == local.id();
    heardNs = System.nanoTime();
    probes.forEach(Probe::onHello);
  }

  void onMessage(Sockets.Received received) {
    DoctorMessage message = received.message();
    if (message.from() != id || message.to() != local.id()) {
      return;
    }
    long nowUs = ChronoUnit.MICROS.between(Instant.EPOCH, local.clock().instant());
    if (message.kind() == DoctorMessage.Kind.PROBE) {
      send(message.reply(DoctorMessage.Kind.ACK, nowUs));
      echo(received);
    } else if (message.kind() == DoctorMessage.Kind.DONE) {
      failure = message.facts().getOrDefault(FAILURE, "");
    } else if (message.flow() < probes.size()) {
      probes.get(message.flow()).onReply(message, nowUs);
    }
  }

  private void echo(Sockets.Received probe) {
    try {
      if (!probe.socket().socket().getLocalAddress().isMulticastAddress()) {
        // Like Aeron, reply to the source, which may be another address of the peer. Only the peer
        // knows the two ids in the probe.
        DoctorMessage echo = probe.message().reply(DoctorMessage.Kind.ECHO, 0);
        probe.socket().send(echo.encode(0, false), probe.source());
      }
    } catch (IOException e) {
      // The peer reports the missing replies.
    }
  }

  void greet(Map<String, String> own) {
    send(new DoctorMessage(DoctorMessage.Kind.HELLO, local.id(), id, 0, 0, 0, own));
    if (results != null) {
      String first =
          results.stream().filter(Finding::isFailure).map(Finding::text).findFirst().orElse("");
      send(
          new DoctorMessage(
              DoctorMessage.Kind.DONE, local.id(), id, 0, 0, 0, Map.of(FAILURE, first)));
    }
  }

  private void send(DoctorMessage message) {
    try {
      local.sockets().send(flows.get(0), message.encode(0, false), flows.get(0).destination());
    } catch (IOException e) {
      sendError = e.getMessage();
    }
  }

  /** Sends one round of probes. The cluster's ports get probes only while a doctor holds them. */
  void probe(Ports own) {
    if (!isMet || results != null) {
      return;
    }
    boolean areOpen = own == Ports.OPEN && ports() == Ports.OPEN;
    List<Probe> active = areOpen ? probes : probes.subList(0, 1);
    for (Probe probe : active) {
      int index = probes.indexOf(probe);
      if (!probe.isDone()) {
        probe.sendRound(
            local.sockets(),
            destination(probe.flow),
            number ->
                new DoctorMessage(
                    DoctorMessage.Kind.PROBE, local.id(), id, index, number, 0, Map.of()));
      }
    }
    boolean isDecided = areOpen || own == Ports.CLOSED || ports() == Ports.CLOSED;
    if (isDecided && active.stream().allMatch(Probe::isDone)) {
      results = judge(active);
    }
  }

  private InetSocketAddress destination(Flow flow) {
    String port = facts.getOrDefault(ANSWER_PORT, "");
    return flow.port() == 0 && port.matches("[0-9a-f]{1,4}")
        ? new InetSocketAddress(flow.to(), Integer.parseInt(port, 16))
        : flow.destination();
  }

  private List<Finding> judge(List<Probe> done) {
    List<Finding> findings = new ArrayList<>(local.agreement().settings(facts));
    findings.add(local.agreement().key(facts, !isServer()));
    probes
        .get(0)
        .fastest()
        .map(sample -> new Timing(local.setup(), address(), sample))
        .ifPresent(timing -> findings.addAll(List.of(timing.roundTrip(), timing.clock())));
    done.forEach(probe -> findings.add(probe.finding()));
    done.stream()
        .flatMap(probe -> probe.burstFinding().stream())
        .max(Comparator.comparing(Finding::level))
        .ifPresent(findings::add);
    if (done.size() < probes.size()) {
      findings.add(
          Finding.skip(
              "port",
              "The cluster's ports were not tested. That needs a stopped cluster,"
                  + " matching settings and a doctor on every host."));
    }
    return findings;
  }

  boolean isOver(boolean isWaitOver) {
    return isMet
        ? (results != null && failure != null) || System.nanoTime() - heardNs > SILENCE_NS
        : isWaitOver;
  }

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(results == null ? List.of() : results);
    if (results == null || failure == null) {
      findings.add(Finding.fail("contact", whyIncomplete()));
    } else if (!failure.isEmpty() && findings.stream().noneMatch(Finding::isFailure)) {
      findings.add(Finding.fail("inbound", "Its doctor reports: " + failure));
    }
    String name = local.setup().hosts().name(address()) + ": ";
    return findings.stream()
        .map(each -> new Finding(each.level(), each.check(), name + each.text()))
        .toList();
  }

  private String whyIncomplete() {
    if (isMet) {
      return "Its doctor did not finish. Run the doctors again, at the same time.";
    }
    if (!sendError.isEmpty()) {
      return "Sending failed (" + sendError + "). Check this host's routes and outbound rules.";
    }
    String port = "UDP " + flows.get(0).port();
    if (id != 0) {
      return "Traffic passes only from there to here. Allow "
          + port
          + " there, and remove any NAT.";
    }
    boolean isClient = local.setup().role() == Setup.Role.CLIENT;
    String option = isClient ? " --client " + local.setup().address().getHostAddress() : "";
    String remedy = "Run 'hotpair doctor" + option + "' there at the same time.";
    return "No doctor answered. "
        + remedy
        + " If you did, check hotpair.port.base, routes, NAT and the firewalls for "
        + port
        + ".";
  }

  @Override
  public void close() {
    probes.forEach(Probe::close);
  }
}
