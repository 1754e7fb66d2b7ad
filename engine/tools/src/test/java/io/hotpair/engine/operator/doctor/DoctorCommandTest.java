package io.hotpair.engine.operator.doctor;

import static io.hotpair.engine.operator.doctor.DoctorLab.assertLine;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.text.JsonReader;
import io.hotpair.engine.process.FreePorts;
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
  void shouldReportAllInvalidValuesAtOnce() {
    CommandRun run =
        doctor("--set=hotpair.mtu=1500", "--set=hotpair.idle=x", "--set=hotpair.slice.us=1");
    assertLine(run, "FAIL", "hotpair.mtu");
    assertLine(run, "FAIL", "hotpair.idle");
    assertLine(run, "WARN", "hotpair.slice.us has no effect");
  }

  @ParameterizedTest
  @CsvSource({
    "nodez=1, 2, there is no setting",
    "node.id=7, 2, names no node",
    "retention=archive, 2, hotpair.retention.archive.dir",
    "patience.ceiling.us=100, 2, must not be below",
    "key.file=missing.key, 2, does not exist",
    "service=no.Such, 2, no.Such",
    "aeron.dir=/dev/null, 1, not a writable directory",
    "disk.low.bytes=4000000000000000000, 1, Free disk space"
  })
  void shouldNameWhatWouldStopAProcess(String entry, int exitCode, String cause) {
    CommandRun run = doctor("--set=hotpair." + entry);
    assertLine(run, "FAIL", cause);
    assertEquals(exitCode, run.exitCode());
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

  private HostChecks hostChecks() {
    return new HostChecks(
        Setup.of(Settings.defaults().with(Setting.CHANNEL, "unicast")), new Kernel(directory));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }
}
