package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** Describes the two clusters of a system walk to the commands that take {@code --system}. */
final class SystemFile {
  static final String SOURCE = "source";
  static final String TARGET = "target";
  static final String LINK = SOURCE + "." + ChainService.STREAM;

  /** The hosts' names, by node id. */
  static final List<String> HOSTS = List.of("a", "b");

  private SystemFile() {}

  /** Writes the file of a system in which both components have the settings of this one. */
  static void write(Path file, String system, String component, Settings settings)
      throws IOException {
    int offset = component.equals(SOURCE) ? 0 : Cluster.PORTS;
    settings.with(Setting.PORT_BASE, settings.getInt(Setting.PORT_BASE) - offset).store(file);
    Properties lines = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      lines.load(reader);
    }
    List.of(Setting.CLUSTER, Setting.NODES, Setting.SERVICE)
        .forEach(derived -> lines.remove(derived.key()));
    lines.setProperty("system.name", system);
    lines.setProperty("system.hosts", "a=127.0.0.1, b=127.0.0.1");
    lines.setProperty("system.components", SOURCE + ", " + TARGET);
    lines.setProperty("system.link", LINK + " -> " + TARGET);
    for (String each : List.of(SOURCE, TARGET)) {
      lines.setProperty("component." + each + ".service", ChainService.class.getName());
    }
    try (Writer writer = Files.newBufferedWriter(file)) {
      lines.store(writer, null);
    }
  }
}
