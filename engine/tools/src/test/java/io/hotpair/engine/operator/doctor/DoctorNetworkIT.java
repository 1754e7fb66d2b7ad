package io.hotpair.engine.operator.doctor;

import static io.hotpair.engine.operator.doctor.DoctorLab.A;
import static io.hotpair.engine.operator.doctor.DoctorLab.B;
import static io.hotpair.engine.operator.doctor.DoctorLab.CLIENT;
import static io.hotpair.engine.operator.doctor.DoctorLab.WATCHDOG;
import static io.hotpair.engine.operator.doctor.DoctorLab.assertLine;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults on different paths share a test, which also shows that no fault hides another. */
class DoctorNetworkIT {
  @TempDir private Path directory;
  private DoctorLab lab;

  @BeforeEach
  void openLab() throws IOException {
    Optional<String> why = NetworkLab.whyUnavailable();
    assumeTrue(why.isEmpty(), () -> "no network lab here: " + why.get());
    assumeTrue(Program.succeeds("nft", "--version"), "needs nftables");
    lab = new DoctorLab(directory);
  }

  @AfterEach
  void closeLab() {
    CloseHelper.close(lab);
  }

  /** Follows the acceptance test of docs/deploy.md. */
  @ParameterizedTest
  @ValueSource(strings = {"unicast", "multicast"})
  void shouldPassAndServeBehindItsOwnRules(String channel) throws Exception {
    lab.setAll("channel=" + channel, "key.file=" + keyFile("cluster", KeyFile.newKey()));
    lab.setAll("multicast.replication.group=239.192.71.5");
    lab.closeFirewalls();
    assertAllTested(lab.doctors());

    try (Processes cluster = new Processes(directory)) {
      cluster.start(WATCHDOG, lab.hotpair(WATCHDOG, "watchdog --create"));
      cluster.start(A, lab.hotpair(A, "node"));
      cluster.start(B, lab.hotpair(B, "node"));
      awaitRedundancy(cluster);
      Process load = cluster.start(CLIENT, lab.hotpair(CLIENT, "load --rate 200 --seconds 600"));
      Await.PROCESSES.state(
          () -> cluster.output(CLIENT), text -> text.contains("answered") || !load.isAlive());
      for (CommandRun run : lab.doctors().values()) {
        assertEquals(0, run.exitCode(), run::toString);
        assertLine(run, "SKIP", "ports were not tested");
        assertLine(run, "round trip");
      }
      String primary = events(A).contains("\"role\":\"PRIMARY\"") ? A : B;
      if (channel.equals("unicast")) {
        cluster.kill(primary);
      } else {
        lab.ip(primary, "link set eth0 down");
      }
      Await.PROCESSES.state(
          () -> events(primary.equals(A) ? B : A), text -> text.contains("\"role\":\"PRIMARY\""));
      cluster.stop(CLIENT);
      assertContains(cluster.output(CLIENT), "lost 0", "longest gap between answers");
      assertNothingRejected();
    }
  }

  @Test
  void shouldPassBehindItsOwnRulesIfAHostSendsFromASecondAddress() throws IOException {
    lab.setAll("channel=unicast");
    lab.ip(B, "addr add 10.20.26.102/24 dev eth0");
    lab.ip(B, "route replace 10.20.26.0/24 dev eth0 src 10.20.26.102");
    lab.closeFirewalls();
    assertAllTested(lab.doctors());
  }

  @Test
  void shouldWarnIfOnlyTheWatchdogHasAnotherFailureDetectionTimeout() throws IOException {
    lab.set(WATCHDOG, "patience.floor.us=30000");
    assertLine(lab.doctors().get(A), "WARN", "hotpair.patience.floor.us is 30000 there");
  }

  /** A burst crosses the lab's bridge whole, so a filter by length drops only bursts. */
  @ParameterizedTest
  @ValueSource(strings = {"unicast", "multicast"})
  void shouldFindAPathThatLosesBursts(String channel) throws IOException {
    lab.setAll("channel=" + channel);
    lab.filter(B, "meta length > 2000 drop");
    lab.set(WATCHDOG, "udp.offloads=false");

    Map<String, CommandRun> runs = lab.doctors();

    assertLine(runs.get(A), "FAIL", B, "loses bursts", "hotpair.udp.offloads = false");
    assertLine(runs.get(A), "OK", WATCHDOG, "Bursts arrive");
    assertEquals(0, runs.get(WATCHDOG).exitCode(), runs.get(WATCHDOG)::toString);
  }

  private void awaitRedundancy(Processes cluster) {
    Await.COMMANDS.until(
        () -> events(WATCHDOG),
        cluster::assertAlive,
        () -> CommandRun.of("status", "--check", "--config=" + lab.file(WATCHDOG)).exitCode() == 0);
  }

  @Test
  void shouldNotDisturbAnotherClusterOnTheSameGroup() throws Exception {
    lab.set(
        CLIENT, "cluster=other", "nodes=0=" + CLIENT + ",1=" + CLIENT, "watchdog.host=" + CLIENT);
    try (Processes other = new Processes(directory)) {
      other.start(CLIENT, lab.hotpair(CLIENT, "watchdog --create"));
      Await.PROCESSES.until(
          () -> other.output(CLIENT),
          other::assertAlive,
          () -> other.output(CLIENT).contains(" runs"));
      assertAllTested(lab.doctors(List.of(A, B, WATCHDOG), "--wait 60"));
      other.stop(CLIENT);
    }
    assertContains(events(CLIENT), "event");
    assertNothingRejected();
  }

  @ParameterizedTest
  @ValueSource(strings = {"unicast", "multicast"})
  void shouldPassWithAnObserverThatSharesItsHostWithAWatchdog(String channel) throws IOException {
    lab.setAll(
        "channel=" + channel,
        "observers=5=" + CLIENT,
        "watchdogs=" + WATCHDOG + "," + CLIENT + ":20455");
    lab.set(CLIENT, "node.id=5");
    lab.closeFirewalls();
    Map<String, CommandRun> runs = lab.doctors(DoctorLab.HOSTS, "--wait 60");
    assertAllTested(runs);
    assertLine(runs.get(A), "observer 5, watchdog", "TCP 20455");
  }

  @Test
  void shouldNameBlockedUnicastPorts() throws IOException {
    lab.setAll("channel=unicast");
    lab.filter(B, "ip saddr " + A + " udp dport 20401 drop");
    lab.filter(A, "udp sport 20450 drop");
    lab.filter(WATCHDOG, "tcp dport 20450 reject");
    lab.filter(CLIENT, "ct state new udp dport > 30000 drop");
    Map<String, CommandRun> runs = lab.doctors();

    assertFailure(runs.get(A), B, "UDP 20401 (records) is blocked");
    assertFailure(runs.get(B), A, "Its doctor reports", "UDP 20401");
    assertFailure(runs.get(A), WATCHDOG, "replies are blocked");
    assertFailure(runs.get(B), WATCHDOG, "TCP 20450 (liveness) is blocked");
    assertFailure(runs.get(CLIENT), "ephemeral ports (answers) is blocked");
    assertLine(runs.get(B), "OK", A, "UDP 20400 (records)");
  }

  @Test
  void shouldNameBlockedGroups() {
    lab.filter(WATCHDOG, "ip daddr 224.0.0.0/4 drop");
    lab.filter(CLIENT, "udp dport 20460 drop");
    Map<String, CommandRun> runs = lab.doctors();

    assertFailure(runs.get(A), WATCHDOG, "group 239.192.71.1", "hotpair.channel = unicast");
    assertFailure(runs.get(CLIENT), "UDP 20460 of group 239.192.71.2 (ingress status) is blocked");
  }

  @Test
  void shouldNameABlackHoleLossFragmentsAndAWrongClock() throws IOException {
    lab.filter(B, "meta length > 1200 drop");
    // A counter for all senders could drop mostly the other node's datagrams.
    lab.filter(WATCHDOG, "ip saddr " + A + " udp dport 20400 numgen inc mod 4 0 drop");
    lab.set(CLIENT, "mtu=2048");
    lab.clocks.put(B, Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1)));
    Map<String, CommandRun> runs = lab.doctors();

    assertFailure(runs.get(A), B, "drops datagrams of 1408 bytes", "hotpair.mtu = 1152");
    assertFailure(runs.get(A), WATCHDOG, "loss", "UDP 20400");
    assertFailure(runs.get(A), B, "ms ahead", "NTP");
    assertLine(runs.get(CLIENT), "WARN", "fragmented", "hotpair.mtu = 1472");
  }

  @Test
  void shouldNameDifferentSettings() throws IOException {
    lab.set(B, "session.window=64", "multicast.group=239.192.71.3");
    lab.set(WATCHDOG, "cluster=other");
    lab.set(CLIENT, "channel=unicast");
    CommandRun run = lab.doctors().get(A);

    assertFailure(run, B, "hotpair.session.window is 64 there, but 4096 here");
    assertFailure(run, B, "hotpair.multicast.group is 239.192.71.3");
    assertFailure(run, WATCHDOG, "hotpair.cluster is other");
    assertFailure(run, CLIENT, "hotpair.channel is unicast");
    assertLine(run, "SKIP", B, "ports were not tested");
  }

  @Test
  void shouldNameWrongKeysWithoutRevealingThem() throws IOException {
    List<String> keys = Stream.generate(KeyFile::newKey).limit(3).toList();
    Path client = keyFile("client", "desk " + keys.get(2));
    lab.set(A, "key.file=" + keyFile("a", keys.get(0)), "client.keys=" + client);
    lab.set(B, "key.file=" + keyFile("b", keys.get(1), keys.get(0)));
    lab.set(CLIENT, "key.file=" + client);
    Map<String, CommandRun> runs = lab.doctors();

    assertFailure(runs.get(A), B, "Use the same hotpair.key.file");
    assertFailure(runs.get(A), WATCHDOG, "The key id is none there");
    assertFailure(runs.get(CLIENT), B, "hotpair.client.keys");
    assertLine(runs.get(A), "OK", CLIENT, "is accepted here");
    assertLine(runs.get(B), "OK", A, "is accepted here");
    assertFalse(keys.stream().anyMatch(runs.toString()::contains));
  }

  @Test
  void shouldNameAMissingRouteAMissingDoctorAndNat() {
    lab.ip(A, "route add unreachable " + B);
    lab.ip(CLIENT, "addr add 10.20.26.99/24 dev eth0");
    lab.nft(
        CLIENT,
        "table ip nat { chain out { type nat hook postrouting priority 100; snat to 10.20.26.99; }; }");
    // On a busy machine, one doctor's short wait can end before the other doctor has started.
    Map<String, CommandRun> runs =
        Await.THREADS.state(
            () -> lab.doctors(List.of(A, CLIENT), "--wait 1"),
            each -> each.get(A).out().contains(CLIENT));

    assertFailure(runs.get(A), B, "Sending failed", "routes");
    assertFailure(runs.get(A), WATCHDOG, "No doctor answered");
    assertLine(runs.get(A), CLIENT + " is behind NAT as 10.20.26.99");
    assertFailure(runs.get(CLIENT), A, "--client " + CLIENT);
  }

  @ParameterizedTest
  @CsvSource({
    "node.id=0, names no node on this host",
    "interface=127.0.0.1, keeps multicast on this host",
    "interface=" + A + ", must name a multicast interface",
    "watchdog.host=127.0.0.1, cannot reach 127.0.0.1 (watchdog)"
  })
  void shouldNameSettingsThatBelongToAnotherHost(String entry, String cause) throws IOException {
    lab.set(B, entry);
    CommandRun run = lab.doctor(B, "--local").join();
    assertLine(run, "FAIL", cause);
    assertEquals(2, run.exitCode());
  }

  private Path keyFile(String name, String... lines) throws IOException {
    KeyFile.write(directory.resolve(name), List.of(lines));
    return directory.resolve(name);
  }

  private String events(String host) throws IOException {
    try (Stream<Path> files = Files.list(Files.createDirectories(directory.resolve(host)))) {
      return files
          .filter(file -> file.toString().endsWith("events.jsonl"))
          .map(TestFiles::text)
          .collect(Collectors.joining());
    }
  }

  private void assertNothingRejected() throws IOException {
    for (String host : DoctorLab.HOSTS) {
      String events = events(host);
      assertFalse(events.contains("Rejected a datagram") || events.contains("KEY_"), events);
    }
  }

  private static void assertAllTested(Map<String, CommandRun> runs) {
    for (CommandRun run : runs.values()) {
      assertEquals(0, run.exitCode(), run::toString);
      assertLine(run, " 0 SKIP");
    }
  }

  private static void assertFailure(CommandRun run, String... parts) {
    assertLine(run, Stream.concat(Stream.of("FAIL"), Stream.of(parts)).toArray(String[]::new));
    assertEquals(1, run.exitCode());
  }
}
