package io.hotpair.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.system.AeronClusterTuning;
import io.hotpair.benchmarks.system.Cores;
import io.hotpair.benchmarks.system.CountingService;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.WarmUpMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupsTest {
  private static List<NamedHost> hosts(String... cores) {
    return NamedHost.forRoles(
        Stream.of(cores).map(list -> new NamedHost("h", "", Cores.parse(list))).toList());
  }

  private static Setups setups(Map<String, String> settings, String... cores) {
    return new Setups(
        new Job("", hosts(cores), settings, "", List.of(), List.of(), 6, 1, 1, 100, null, null));
  }

  @ParameterizedTest
  @CsvSource({
    "2, wait, yield, invoker",
    "2-3, spin, yield, invoker",
    "2-4, spin, yield, invoker",
    "2-5, spin, spin, invoker",
    "2-6, spin, spin, shared",
    "2-7, spin, spin, shared",
    "2-8, spin, spin, dedicated"
  })
  void shouldChooseTheManualsSetupForTheSmallestNode(
      String cores, String idle, String peerIdle, String peerThreads) {
    Setups setups = setups(Map.of(), "0-31", cores, "0-31", "0-1");
    AeronClusterTuning peer = setups.peer(0).tuning();
    assertEquals(idle, setups.hotpair("unicast").pair().get(Setting.IDLE));
    assertEquals(peerIdle + " " + peerThreads, peer.idle() + " " + peer.threads());
    assertEquals(peerIdle.equals("spin"), Warnings.aboutSetups(setups).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"3|3|3", "3-5|4,5|3", "1,3-5|4,5|1,3"})
  void shouldGiveTheClientTheFirstCoresOfTheThirdHost(String cores, String third, String client) {
    List<NamedHost> hosts = hosts("0", "0", cores);
    assertEquals(third, hosts.get(Role.THIRD.ordinal()).cores().toString());
    assertEquals(client, hosts.get(Role.CLIENT.ordinal()).cores().toString());
  }

  @Test
  void shouldGiveBothSystemsTheUsersDurabilityAndDatagrams() {
    Setups setups =
        setups(Map.of("hotpair.durability", "forced", "hotpair.mtu", "8192"), "0", "0", "0");
    assertTrue(setups.peer(0).tuning().isFsyncing());
    assertEquals(8192, setups.peer(0).mtuLength());
    assertEquals(8192, setups.hotpair("unicast").pair().getInt(Setting.MTU));
  }

  @Test
  void shouldKeepAwayFromOtherClustersAndNotWarmUpAnotherService() {
    Setups setups =
        setups(Map.of("hotpair.service", CountingService.class.getName()), "0", "0", "0");
    Settings cluster = setups.hotpair("multicast").pair();
    assertFalse(setups.job().isComparison());
    assertEquals(WarmUpMode.AUTO, WarmUpMode.of(cluster));
    assertTrue(cluster.get(Setting.CLUSTER).startsWith("bench-"));
    assertTrue(cluster.get(Setting.MULTICAST_GROUP).matches("239\\.195\\.[0-9]+\\.[0-9]*[13579]"));
  }
}
