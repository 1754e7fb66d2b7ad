package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.process.CommandException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where a command's settings come from. */
final class SettingsOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description = "A .properties file with settings. 'hotpair settings' lists them.")
  private Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override one setting. May be repeated.")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(
      names = "--system",
      paramLabel = "FILE",
      description = "A system file that describes several components. Replaces --config.")
  private Path systemFile;

  @Option(
      names = "--component",
      paramLabel = "NAME",
      description = "The component to use, with --system.")
  private String component;

  @Option(
      names = "--host",
      paramLabel = "NAME",
      description = "The host to use, with --system. Give 'watchdog' for the watchdog's host.")
  private String host;

  private Settings inForce;

  /** The settings in force. What does nothing is told once, and left out. */
  Settings settings() {
    if (inForce == null) {
      Settings given = read();
      PrintWriter err = command.commandLine().getErr();
      given.warnings().forEach(warning -> err.println("hotpair: " + warning));
      err.flush();
      inForce = given.inEffect();
    }
    return inForce;
  }

  /** Whether a system of several components is meant, or one of them. */
  boolean isOfSystem() {
    return systemFile != null;
  }

  /** The components that are meant, out of some of the system's. */
  List<String> chosen(List<String> components) {
    if (component != null && !components.contains(component)) {
      throw new CommandException("component '" + component + "' is not one of " + components);
    }
    return component == null ? components : List.of(component);
  }

  /** Whether all components of a system are meant. */
  boolean isOfWholeSystem() {
    return systemFile != null && component == null;
  }

  /** What --system says where it may be a name and no file; empty without it. */
  Optional<String> systemName() {
    return Optional.ofNullable(systemFile).map(Path::toString);
  }

  /** The settings that --set gives, for all components of a system that has no file. */
  Settings settingsOfAll() {
    return overridden(Settings.defaults());
  }

  private Settings overridden(Settings settings) {
    Settings all = settings;
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      all = all.withWritten(override.getKey(), override.getValue());
    }
    return all;
  }

  /** The system that --system names. */
  SystemSettings system() {
    if (systemFile == null) {
      throw new CommandException("--system is missing. Give the system file");
    }
    SystemSettings system = SystemSettings.load(systemFile);
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      system = system.withWritten(override.getKey(), override.getValue());
    }
    return system;
  }

  /**
   * Settings of all that this host may run, by component and process, as far as the options say
   * which; where there can be only one process, the key is empty.
   */
  Map<String, Settings> onThisHost() {
    if (!isOfSystem() || (component != null && host != null)) {
      return Map.of("", settings());
    }
    Map<String, Settings> all = new LinkedHashMap<>();
    SystemSettings system = system();
    for (String each : chosen(system.components())) {
      if (host == null || host.equals(SystemSettings.WATCHDOG)) {
        all.put(each, system.watchdog(each));
      }
      for (String replica : system.replicasOf(each)) {
        if (host == null || host.equals(replica)) {
          all.put(each + " on " + replica + ":", system.replica(each, replica));
        }
      }
    }
    return all;
  }

  /** Settings of a node that this host runs, or did. */
  Settings nodeSettings() {
    if (isOfSystem()) {
      requireHost();
    }
    return settings();
  }

  /** Returns the host that --host names, if any. */
  Optional<String> host() {
    return Optional.ofNullable(host);
  }

  /** The host that --host names. */
  String requireHost() {
    if (host == null) {
      throw new CommandException("--host is missing. Give one of " + system().hosts());
    }
    return host;
  }

  /** Settings of a watchdog on this host; a named component goes before that of --component. */
  Settings watchdogSettings(String named) {
    component = named == null ? component : named;
    if (systemFile == null && component != null) {
      throw new CommandException(
          "a component belongs to a system. Give the system file with --system");
    }
    if (systemFile != null) {
      host = SystemSettings.WATCHDOG;
    }
    return settings();
  }

  /** {@code hotpair.dir}; for a system, the directory that contains those of its processes. */
  Path directory() {
    return Path.of((isOfSystem() ? system().common() : settings()).get(Setting.DIR));
  }

  /** Where the watchdog of a system keeps what is about all components. */
  Path watchdogDirectory() {
    return Path.of(system().common().get(Setting.DIR)).resolve(SystemSettings.WATCHDOG);
  }

  /** What nodes are called. */
  NodeNames nodeNames() {
    return new NodeNames(systemFile == null ? List.of() : system().hosts());
  }

  /** The node that a person calls by its id, or, in a system, by its host. */
  int nodeId(String node) {
    if (systemFile != null) {
      return system().replica(component, node).getInt(Setting.NODE_ID);
    }
    if (!node.matches("[0-9]{1,2}")) {
      throw new CommandException("'" + node + "' is not a node id, such as 0 or 1");
    }
    return Integer.parseInt(node);
  }

  /** The same for another command, as a person types it. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    if (systemFile != null) {
      text.append(" --system ").append(quoted(systemFile.toString()));
    } else if (file != null) {
      text.append(" --config ").append(quoted(file.toString()));
    }
    overrides.forEach((key, value) -> text.append(" --set ").append(quoted(key + "=" + value)));
    return text.toString();
  }

  private static String quoted(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private Settings ofComponent() {
    SystemSettings system = system();
    if (component == null) {
      throw new CommandException("--component is missing. Give one of " + system.components());
    }
    if (host == null) {
      return system.component(component);
    }
    return host.equals(SystemSettings.WATCHDOG)
        ? system.watchdog(component)
        : system.replica(component, host);
  }

  private Settings read() {
    if (systemFile != null) {
      return ofComponent();
    }
    return overridden(file == null ? Settings.defaults() : Settings.load(file));
  }
}
