package io.hotpair.fuzz;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.operator.doctor.DoctorMessage;
import io.hotpair.engine.operator.inspect.Timestamps;
import io.hotpair.engine.process.JsonReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

/** Settings files, times, JSON and the doctors' messages. */
final class TextTargets {
  private static final String SETTINGS =
      """
      # a node
      hotpair.cluster = "quoted ""name""\"
      hotpair.dir = 'node 0'
      hotpair.nodes = 0=127.0.0.1,1=127.0.0.2
      hotpair.observers = 2=127.0.0.3
      hotpair.watchdogs = 127.0.0.4, [::1]:4000
      hotpair.port.base = 20000
      """;
  private static final String SYSTEM =
      """
      system.name = venue
      system.hosts = a=127.0.0.1, b=127.0.0.2, c=127.0.0.3
      system.components = risk, book
      system.link = risk.orders -> book
      system.return.after.s = 5
      component.book.service = orderbook
      component.book.replicas = a, c
      component.risk.replicas = 3
      component.risk.hotpair.session.window = 64
      hotpair.port.base = 20000
      """;
  private static final String JSON =
      "{\"a\": [1, -2.5e3, true, false, null, {}], \"b\": {\"c\": \"\\u00e4\\n\\\"\"}}";

  private TextTargets() {}

  static List<Target> all() {
    return List.of(
        Target.ofFile(
            "settings",
            SettingsException.class,
            TextTargets::readSettings,
            List.of(
                SETTINGS.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + SETTINGS).getBytes(StandardCharsets.UTF_8))),
        Target.ofFile(
            "system-settings",
            SettingsException.class,
            TextTargets::readSystem,
            Target.texts(SYSTEM)),
        new Target(
            "time",
            TextTargets::readTime,
            Target.texts(
                "2026-01-31T13:00:00.5+01:00",
                "Sat Jan 31 01:00:00 PM CET 2026",
                "31/01/2026 13:00 Europe/Berlin",
                "1769860800 +0100")),
        new Target("json", TextTargets::readJson, Target.texts(JSON)),
        doctor());
  }

  private static Target doctor() {
    var hello = new DoctorMessage(DoctorMessage.Kind.HELLO, 1, 3, 0, 0, 0, Map.of("key", "none"));
    return new Target(
        "doctor",
        input -> DoctorMessage.decode(input, input.length).isPresent(),
        List.of(hello.encode(0, false).array()));
  }

  /** Stops short of {@code Host}, which would open the key files that the input names. */
  private static void readSettings(Path file) {
    Settings settings = Settings.load(file);
    TopologySettings.nodesOf(settings);
    TopologySettings.observersOf(settings);
    WatchdogHosts.of(settings);
  }

  private static void readSystem(Path file) {
    SystemSettings system = SystemSettings.load(file);
    for (String component : system.components()) {
      system.watchdog(component);
      system.replicasOf(component).forEach(host -> system.replica(component, host));
    }
  }

  private static boolean readJson(byte[] input) {
    try {
      JsonReader.object(new String(input, StandardCharsets.UTF_8));
      return true;
    } catch (IllegalArgumentException e) {
      if (!e.getMessage().startsWith("not JSON")) {
        throw e;
      }
      return false;
    }
  }

  private static boolean readTime(byte[] input) {
    try {
      new Timestamps().convert(new String(input, StandardCharsets.UTF_8));
      return true;
    } catch (TypeConversionException e) {
      return false;
    }
  }
}
