package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The console must not offer a command that starts a process in another process's directory. */
class ShownPairTest {
  private static final String NODE_UNIT = "systemctl start hotpair-node";
  private static final String WATCHDOG_UNIT = "systemctl start hotpair-watchdog";

  /** Returns the start commands for node 0, node 1 and the watchdog. */
  private static List<Object> commands(ShownPair pair, String... seen) {
    Map<String, Object> json = pair.toJson(Set.of(seen));
    Map<?, ?> nodes = (Map<?, ?>) json.get("nodes");
    return List.of(
        ((Map<?, ?>) nodes.get("0")).get("start"),
        ((Map<?, ?>) nodes.get("1")).get("start"),
        json.get("startWatchdog"));
  }

  private static ShownPair pair(Settings settings) {
    return new ShownPair("", settings, List.of(), " --config x");
  }

  @Test
  void shouldOfferTheWatchdogsSettingsForTheWatchdogOnly() {
    assertEquals(
        List.of(NODE_UNIT, NODE_UNIT, "./hotpair watchdog --config x"),
        commands(pair(Settings.defaults()), "watchdog"));
  }

  @Test
  void shouldOfferANodesSettingsForThatNodeOnly() {
    assertEquals(
        List.of(NODE_UNIT, "./hotpair node --config x", WATCHDOG_UNIT),
        commands(pair(Settings.defaults().with(Setting.NODE_ID, 1)), "node-1"));
  }

  @Test
  void shouldNotOfferSettingsThatLackTheNodesId() {
    assertEquals(
        List.of(NODE_UNIT, NODE_UNIT, WATCHDOG_UNIT),
        commands(pair(Settings.defaults()), "node-1"));
  }

  @Test
  void shouldOfferASystemsFileForAllHostsButOverridesForThisHostOnly() {
    List<String> hosts = List.of("a", "b");
    assertEquals(
        List.of(
            "./hotpair node --system s --host a",
            "./hotpair node --system s --host b",
            "./hotpair watchdog --system s"),
        commands(new ShownPair("matching", Settings.defaults(), hosts, " --system s")));
    String options = " --system s --set hotpair.interface=10.0.0.2";
    assertEquals(
        List.of(NODE_UNIT, "./hotpair node" + options + " --host b", WATCHDOG_UNIT),
        commands(new ShownPair("matching", Settings.defaults(), hosts, options), "node-1"));
  }
}
