package io.hotpair.engine.operator.doctor;

import static io.hotpair.engine.operator.doctor.DoctorLab.assertLine;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.transport.socket.Offloads;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorCommandTest {
  @TempDir private Path directory;
  private final int base = FreePorts.findBase(1);

  private CommandRun doctor(String... options) {
    return CommandRun.of(
        List.of(
            "doctor",
            "--set=hotpair.dir=" + directory.resolve("node"),
            "--set=hotpair.port.base=" + base,
            "--set=hotpair.channel=unicast"),
        options);
  }

  @Test
  void shouldPassOnLoopbackAndLeaveNoFiles() {
    CommandRun run = doctor("--json");
    assertEquals(0, run.exitCode(), run::toString);
    assertEquals(true, JsonReader.object(run.out()).get("passed"));
    assertContains(run.out(), "node 0, node 1, watchdog", "datagrams of 32768 bytes", "fsync");
    assertEquals(0, directory.toFile().list().length);
  }

  @Test
  void shouldTestTheOffloads() {
    assertContains(
        doctor("--local").out(), "UDP offloads", "sends and receives bursts in one call");
    assertContains(
        HostChecks.offloads(Offloads.Result.NO_SEGMENTATION).toString(), "WARN", "Linux 5.0");
    assertContains(
        doctor(
                "--local",
                "--set",
                "hotpair.driver=external",
                "--set",
                "hotpair.aeron.dir=" + directory)
            .out(),
        "An external media driver does not use them");
  }

  @Test
  void shouldReportAllInvalidValuesAtOnce() {
    CommandRun run =
        doctor("--set=hotpair.mtu=1500", "--set=hotpair.idle=x", "--set=hotpair.nodes=0=a 1=b");
    assertLine(run, "FAIL", "hotpair.mtu");
    assertLine(run, "FAIL", "hotpair.idle");
    assertLine(run, "WARN", "Is a comma missing?");
  }

  @ParameterizedTest
  @CsvSource({
    "nodez=1, 2, there is no setting",
    "node.id=7, 2, names no node",
    "retention=archive, 2, hotpair.retention.archive.dir",
    "patience.ceiling.us=100, 2, must not be below",
    "key.file=missing.key, 2, does not exist",
    "service=no.Such, 2, no.Such",
    "cpu.sequencer=1023, 2, cannot use that core",
    "cpu.receiver=1023, 2, cannot use that core",
    "node.id=hostname, 2, must have this machine",
    "status.listen=8421, 2, an address and a port",
    "status.listen=203.0.113.7:8421, 1, not an address of this host",
    "aeron.dir=/dev/null, 1, not a writable directory",
    "disk.low.bytes=4000000000000000000, 1, Free disk space"
  })
  void shouldNameWhatWouldStopAProcess(String entry, int exitCode, String cause) {
    CommandRun run = doctor("--set=hotpair." + entry);
    assertLine(run, "FAIL", cause);
    assertEquals(exitCode, run.exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gateway.users=a=session:a | gateway.passwords=missing | FAIL | hotpair.gateway.passwords",
        "retention=archive | retention.archive.dir=/dev/null/a | FAIL | cannot write /dev/null/a",
        "node.id=0 | nodes=0=127.0.0.1,1=127.0.0.2 | WARN | The only watchdog shares 127.0.0.1",
        "node.id=0 | cluster=$(NAMESPACE) | WARN | $(NAMESPACE) has an unexpanded variable"
      })
  void shouldJudgeSettingsTogether(String one, String other, String level, String text) {
    assertLine(doctor("--local", "--set=hotpair." + one, "--set=hotpair." + other), level, text);
  }

  @Test
  void shouldRefuseIpcBetweenHosts() {
    Settings settings =
        Settings.defaults().with(Setting.CHANNEL, "ipc").with(Setting.NODES, "0=203.0.113.7");

    assertContains(
        SettingsChecks.placement(Hosts.of(Host.of(settings).topology())).toString(),
        "FAIL",
        "ipc reaches no other host");
  }

  @Test
  void shouldWarnAboutADuplicateKey() throws IOException {
    write(
        "twice",
        "\ufeffhotpair.mtu = 1408\r\n#hotpair.idle=spin\r\nhotpair.idle=wait\r\nhotpair.mtu:512");

    CommandRun run = doctor("--config=" + directory.resolve("twice"));

    assertLine(run, "WARN", "sets hotpair.mtu more than once");
    assertFalse(run.out().contains("hotpair.idle more"), run::out);
  }

  @Test
  void shouldOpenTheFirewallForWhatOtherHostsReachOverTcp() {
    CommandRun run =
        doctor(
            "--firewall",
            "--set=hotpair.status.listen=0.0.0.0:8421",
            "--set=hotpair.gateway.listen=0.0.0.0:9870");

    assertContains(run.out(), "tcp dport 8420 ", "tcp dport 8421 ", "tcp dport 9870 ");
    assertFalse(run.out().contains("dport 9871"), "it listens on loopback");
  }

  @Test
  void shouldNameAPortInUse() throws IOException {
    try (DatagramSocket other = new DatagramSocket(base + 60, InetAddress.getLoopbackAddress())) {
      assertLine(doctor(), "FAIL", "UDP " + other.getLocalPort() + " (ingress) is in use");
    }
  }

  @Test
  void shouldWarnAboutSmallSocketBuffers() {
    assertContains(
        hostChecks().socketBuffers(8 << 20, 212_992).toString(),
        "WARN",
        "ARP",
        "sysctl -w net.core.wmem_max=4194304");
  }

  @Test
  void shouldFindTheLowestQuotaInBothCgroupVersions() throws IOException {
    write("proc/self/cgroup", "1:cpu,cpuacct:/hidden\n0::/slice/unit\n");
    write("sys/fs/cgroup/slice/unit/cpu.max", "max 100000\n");
    assertContains(hostChecks().cpuQuota().toString(), "OK");
    write("sys/fs/cgroup/slice/cpu.max", "150000 100000\n");
    assertContains(hostChecks().cpuQuota().toString(), "WARN", "1.5 cores");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "50000\n");
    write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    assertContains(hostChecks().cpuQuota().toString(), "WARN", "0.5 cores");
  }

  @ParameterizedTest
  @CsvSource({"128, FAIL, would kill", "256, WARN, soon refuses clients", "512, OK, 512 MiB"})
  void shouldCountSharedMemoryTowardsTheMemoryLimit(long mib, String level, String text)
      throws IOException {
    write("proc/self/cgroup", "0::/unit\n");
    write("sys/fs/cgroup/unit/memory.max", (mib << 20) + "\n");
    assertContains(hostChecks().memoryLimit().toString(), level, text);
  }

  @Test
  void shouldFindAPortInUseOnAKernelWithoutThreadSelf() throws IOException {
    write("proc/self/net/udp", "7: 00000000:4FB0 00000000:0000 07\n");
    InetAddress host = InetAddress.getLoopbackAddress();
    assertTrue(new Kernel(directory).isBound(new Flow(Flow.Purpose.CONTROL, host, host, 0x4FB0)));
  }

  @Test
  void shouldJudgeDistanceByRole() {
    Setup setup = Setup.of(Settings.defaults().with(Setting.OBSERVERS, "2=127.0.0.2"));
    Probe.Sample far = new Probe.Sample(30_000_000, 0);
    assertContains(
        new Timing(setup, setup.address(), far).roundTrip().text(), "hotpair.patience.floor.us");
    assertContains(
        new Timing(setup, Hosts.resolve("127.0.0.2"), far).roundTrip().text(),
        "hotpair.transfer.window.bytes = 8388608");
  }

  @Test
  void shouldFailNodesThatAreTooFarApartForTheirTimeouts() {
    Probe.Sample far = new Probe.Sample(110_000_000, 0);
    Setup usual = Setup.of(Settings.defaults());
    Finding finding = new Timing(usual, usual.address(), far).roundTrip();
    assertTrue(finding.isFailure());
    assertContains(finding.text(), "hotpair.patience.floor.us to at least 330000");

    Setup remedied = Setup.of(Settings.defaults().with(Setting.PATIENCE_FLOOR_US, 330_000));
    assertFalse(new Timing(remedied, remedied.address(), far).roundTrip().isFailure());
  }

  @Test
  void shouldOnlyWarnOfASlowFsync() {
    Finding finding = HostChecks.fsync(150_000_000);
    assertFalse(finding.isFailure());
    assertContains(finding.text(), "Use a faster disk");
  }

  private HostChecks hostChecks() {
    return new HostChecks(
        Setup.of(Settings.defaults().with(Setting.CHANNEL, "unicast")), new Kernel(directory));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }
}
