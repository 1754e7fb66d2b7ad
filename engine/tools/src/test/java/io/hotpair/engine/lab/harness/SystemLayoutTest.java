package io.hotpair.engine.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill must run a user's system as its file specifies, except for the hosts' addresses. */
class SystemLayoutTest {
  @TempDir private Path directory;
  private SystemSettings system;
  private SystemLayout layout;
  private Site site;
  private SystemSettings drilled;

  @BeforeEach
  void layOut() throws IOException {
    Path file =
        write(
            "system.name = mine",
            "system.hosts = north=10.0.0.1, south=10.0.0.2, west=10.0.0.4",
            "system.components = book, accounts",
            "system.link = book.executions -> accounts, book.trades -> accounts",
            "system.return.after.s = 3",
            "component.book.service = orderbook",
            "component.book.replicas = south, north",
            "component.book.hotpair.session.window = 8192",
            "component.accounts.service = clearing",
            "hotpair.ring.size = 4096");
    system = SystemSettings.load(file);
    layout = SystemLayout.of(file, system.with(Setting.RING_SIZE, 8192));
    Optional<Path> home = Optional.of(directory.resolve("drill"));
    site = Site.ofSystem(layout, home, layout.common(), Testbed.LOOPBACK);
    drilled = SystemSettings.load(home.get().resolve("system.properties"));
  }

  private Path write(String... lines) throws IOException {
    return Files.write(directory.resolve("mine.properties"), List.of(lines));
  }

  @Test
  void shouldHaveTheSameComponentsInTheSamePlaces() {
    assertEquals(system.components(), drilled.components());
    assertEquals(List.of("south", "north"), drilled.replicasOf("book"));
    assertTrue(drilled.isPreferring("book"));
    assertEquals(system.replicasOf("accounts"), drilled.replicasOf("accounts"));
    assertFalse(drilled.isPreferring("accounts"));
    assertEquals(system.linksTo("accounts"), drilled.linksTo("accounts"));
    assertEquals(3, drilled.returnAfterSeconds());
  }

  @Test
  void shouldKeepEachComponentsSettings() {
    for (String component : system.components()) {
      for (Setting setting : List.of(Setting.SERVICE, Setting.SESSION_WINDOW)) {
        String expected = system.component(component).get(setting);
        assertEquals(expected, drilled.component(component).get(setting), component);
      }
      String ring = drilled.component(component).get(Setting.RING_SIZE);
      assertEquals("8192", ring, "what the command line says goes before the file");
    }
  }

  @Test
  void shouldStartAProcessForEachHostAndServeTheFirstComponentsClients() {
    assertEquals(List.of("watchdog", "north", "south", "west"), site.processes());
    assertEquals(ServiceKind.ORDERBOOK, layout.entry());
  }
}
