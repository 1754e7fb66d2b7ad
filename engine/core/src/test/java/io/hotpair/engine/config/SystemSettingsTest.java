package io.hotpair.engine.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemSettingsTest {
  private static final String TRADING =
      """
      system.name = trading
      system.hosts = a=10.0.0.1, b=10.0.0.2, c=10.0.0.3
      system.components = risk, matching
      system.link = risk.orders -> matching, matching.executions -> risk
      component.matching.service = orderbook
      component.matching.replicas = c, a
      component.matching.hotpair.session.window = 16384
      hotpair.port.base = 20000
      hotpair.dir = /data
      """;

  @TempDir private Path directory;

  private SystemSettings load(String text) throws IOException {
    return SystemSettings.load(Files.writeString(directory.resolve("trading.properties"), text));
  }

  @Test
  void shouldAcceptQuotesAroundEveryValue() throws IOException {
    Settings matching = load(TRADING.replaceAll(" = (.*)", " = \"$1\"")).replica("matching", "c");
    assertEquals("trading.matching", matching.get(Setting.CLUSTER));
    assertEquals("0=10.0.0.1,2=10.0.0.3", matching.get(Setting.NODES));
    assertEquals("orderbook", matching.get(Setting.SERVICE));
  }

  @Test
  void shouldGiveEachComponentItsOwnClusterSettings() throws IOException {
    SystemSettings system = load(TRADING);
    Settings matching = system.replica("matching", "c");
    assertEquals("trading.matching", matching.get(Setting.CLUSTER));
    assertEquals("0=10.0.0.1,2=10.0.0.3", matching.get(Setting.NODES));
    assertEquals("2", matching.get(Setting.NODE_ID));
    assertEquals("orderbook", matching.get(Setting.SERVICE));
    assertEquals("16384", matching.get(Setting.SESSION_WINDOW));
    assertEquals("20100", matching.get(Setting.PORT_BASE));
    assertEquals("/data/c/matching", matching.get(Setting.DIR));
    assertEquals("/data/watchdog/matching", system.watchdog("matching").get(Setting.DIR));
    assertTrue(system.isPreferring("matching"));

    Settings risk = system.replica("risk", "b");
    assertEquals("0=10.0.0.1,1=10.0.0.2", risk.get(Setting.NODES));
    assertEquals("risk", risk.get(Setting.SERVICE), "a component is called after its service");
    assertEquals("4096", risk.get(Setting.SESSION_WINDOW));
    assertEquals("20000", risk.get(Setting.PORT_BASE));
    assertFalse(system.isPreferring("risk"));
  }

  @Test
  void shouldListReplicaHostsAndLinks() throws IOException {
    SystemSettings system = load(TRADING);
    assertEquals(List.of("risk", "matching"), system.componentsOn("a"));
    assertEquals(List.of("risk"), system.componentsOn("b"));
    assertEquals(
        List.of(new SystemSettings.Link("risk", "orders", "matching")), system.linksTo("matching"));
    assertEquals("matching.executions", system.linksTo("risk").get(0).source());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "component.matching.replicas = c, a|component.matching.replicas = c, d|'d' is not in"
            + " system.hosts [a, b, c]",
        "system.components = risk, matching|system.components = risk, matching, risk|'risk' is"
            + " listed twice",
        "component.matching.replicas = c, a|component.matching.replicas = 4|'4' must be from 2 to"
            + " the number of hosts, 3",
        "component.matching.replicas = c, a|component.matching.replicas = a|must be two or more"
            + " different hosts",
        "component.matching.service|component.macthing.service|'macthing' is not in"
            + " system.components",
        "-> matching|-> clearing|'clearing' is not in system.components",
        "risk.orders -> matching|risk -> matching|must be like matching.trades -> clearing",
        "hotpair.dir|hotpair.nodes|is derived from system.name",
        "hotpair.dir|hotpair.observers|is only for a cluster that is not part of a system",
        "matching.hotpair.session.window|matching.hotpair.dir|must be the same for all components",
        "hotpair.dir|hotpair.dri|there is no setting 'hotpair.dri'",
        "system.name|system.nmae|unknown key 'system.nmae'",
        "a=10.0.0.1, b=10.0.0.2, c=10.0.0.3|a=10.0.0.1|must be 2 to 32 hosts",
      })
  void shouldReportAnErrorInOneLine(String right, String wrong, String said) {
    assertTrue(TRADING.contains(right));
    SettingsException refusal =
        assertThrows(SettingsException.class, () -> load(TRADING.replace(right, wrong)));
    assertTrue(refusal.getMessage().contains(said), refusal.getMessage());
    assertTrue(refusal.getMessage().contains("trading.properties"), refusal.getMessage());
    assertEquals(1, refusal.getMessage().lines().count());
  }
}
