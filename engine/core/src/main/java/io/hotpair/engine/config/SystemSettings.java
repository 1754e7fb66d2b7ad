package io.hotpair.engine.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The settings of a system of several components, each with its replicas, out of one file that all
 * of its processes are given. Immutable.
 *
 * <pre>{@code
 * system.name = trading
 * system.hosts = a=10.0.0.1, b=10.0.0.2
 * system.components = matching, clearing
 * system.link = matching.trades -> clearing
 * component.matching.service = orderbook
 * component.matching.replicas = a, b
 * hotpair.watchdog.host = 10.0.0.3
 * component.matching.hotpair.session.window = 16384
 * }</pre>
 *
 * <p>Each component has the settings of a pair of its own, which {@link #component} gives: a name,
 * ports and directories that no other one has.
 */
public final class SystemSettings {
  /** A pair takes so many ports. */
  private static final int PORTS = 100;

  /** In place of a host's name: whatever host the watchdog runs on. */
  public static final String WATCHDOG = "watchdog";

  private final SystemFile file;
  private final Settings common;

  /**
   * What a component says on a stream is an operation for another one.
   *
   * @param from component that says it.
   * @param stream on which it does.
   * @param to component that takes it.
   */
  public record Link(String from, String stream, String to) {
    /**
     * The stream, as the component that takes it knows it.
     *
     * @return component and stream, such as {@code matching.trades}.
     */
    public String source() {
      return from + "." + stream;
    }
  }

  private SystemSettings(SystemFile file, Settings common) {
    this.file = file;
    this.common = common;
  }

  /**
   * Reads them.
   *
   * @param file in the format of {@link java.util.Properties}, in UTF-8 or UTF-16.
   * @return settings.
   * @throws SettingsException if it cannot be read, or says what cannot be meant.
   */
  public static SystemSettings load(Path file) {
    SystemFile read = new SystemFile(file.toString(), PropertiesText.read("system file", file));
    return new SystemSettings(read, read.common);
  }

  /**
   * The same with one setting replaced for all components.
   *
   * @param setting to replace.
   * @param value its new value.
   * @return new settings.
   */
  public SystemSettings with(Setting setting, Object value) {
    return new SystemSettings(file, common.with(setting, value));
  }

  /**
   * The same with one setting replaced, as a person writes it.
   *
   * @param key of the setting.
   * @param text its new value, which may be in quotes.
   * @return new settings.
   * @throws SettingsException if there is no such setting, or the text is none for it.
   */
  public SystemSettings withWritten(String key, String text) {
    return new SystemSettings(file, common.withWritten(key, text));
  }

  /**
   * Names of the components.
   *
   * @return in the order of the file.
   */
  public List<String> components() {
    return List.copyOf(file.components.keySet());
  }

  /**
   * Names of the hosts.
   *
   * @return in the order of the file.
   */
  public List<String> hosts() {
    return List.copyOf(file.hosts.keySet());
  }

  /**
   * The components that have a replica on a host.
   *
   * @param host one of {@link #hosts()}.
   * @return names.
   * @throws SettingsException if there is no such host.
   */
  public List<String> componentsOn(String host) {
    requireHost(host);
    return file.components.values().stream()
        .filter(component -> component.hosts().contains(host))
        .map(SystemFile.Component::name)
        .toList();
  }

  private void requireHost(String host) {
    boolean isKnown = hosts().contains(host);
    file.require(isKnown, "host", host, "is not in system.hosts " + hosts());
  }

  /**
   * The hosts that a component has a replica on.
   *
   * @param component one of {@link #components()}.
   * @return names, the one that is to be primary first, if the file names them.
   * @throws SettingsException if there is no such component.
   */
  public List<String> replicasOf(String component) {
    return find(component).hosts();
  }

  /**
   * Whether the file says in which order a component's hosts are to be primary.
   *
   * @param component one of {@link #components()}.
   * @return false if any will do.
   * @throws SettingsException if there is no such component.
   */
  public boolean isPreferring(String component) {
    return find(component).isPreferring();
  }

  private SystemFile.Component find(String component) {
    boolean isKnown = components().contains(component);
    file.require(isKnown, "component", component, "is not one of " + components());
    return file.components.get(component);
  }

  /**
   * For how long a component has all its replicas before its primary goes back to where it belongs.
   *
   * @return seconds; 0: it never does by itself.
   */
  public long returnAfterSeconds() {
    return file.returnAfterSeconds;
  }

  /**
   * Where a component takes operations from, beside its clients.
   *
   * @param component one of {@link #components()}.
   * @return links to it.
   */
  public List<Link> linksTo(String component) {
    return file.links.stream().filter(link -> link.to().equals(component)).toList();
  }

  /**
   * Who takes operations from a component.
   *
   * @param component one of {@link #components()}.
   * @return links from it.
   */
  public List<Link> linksFrom(String component) {
    return file.links.stream().filter(link -> link.from().equals(component)).toList();
  }

  /**
   * What all components have in common.
   *
   * @return settings, for what a process has once.
   */
  public Settings common() {
    return common;
  }

  /**
   * Settings of a component for who is none of its replicas: a client, a follower.
   *
   * @param component one of {@link #components()}.
   * @return settings, as of a pair that is there alone.
   * @throws SettingsException if there is no such component.
   */
  public Settings component(String component) {
    SystemFile.Component found = find(component);
    int place = components().indexOf(component);
    StringBuilder nodes = new StringBuilder();
    for (String host : hosts()) {
      if (found.hosts().contains(host)) {
        nodes.append(nodes.length() == 0 ? "" : ",").append(nodeId(host)).append('=');
        nodes.append(file.hosts.get(host));
      }
    }
    int portBase = common.getInt(Setting.PORT_BASE) + PORTS * place;
    Settings settings =
        common
            .with(Setting.CLUSTER, file.name + "." + component)
            .with(Setting.NODES, nodes)
            .with(Setting.PORT_BASE, portBase);
    for (Map.Entry<Setting, String> own : found.own().entrySet()) {
      settings = settings.with(own.getKey(), own.getValue());
    }
    return settings;
  }

  /**
   * The node that a host's replicas are, in each component.
   *
   * @param host one of {@link #hosts()}.
   * @return its id.
   * @throws SettingsException if there is no such host.
   */
  public int nodeId(String host) {
    requireHost(host);
    return hosts().indexOf(host);
  }

  /**
   * Settings of a component's replica.
   *
   * @param component one of {@link #components()}.
   * @param host that it runs on.
   * @return settings, as of a node of a pair that is there alone.
   * @throws SettingsException if there is no such component, or it has no replica there.
   */
  public Settings replica(String component, String host) {
    boolean isThere = componentsOn(host).contains(component);
    file.require(isThere, "component", component, "has no replica on host " + host);
    return inDirectory(component, host).with(Setting.NODE_ID, nodeId(host));
  }

  /**
   * Settings with which the watchdog watches a component.
   *
   * @param component one of {@link #components()}.
   * @return settings, as of a watchdog of a pair that is there alone.
   * @throws SettingsException if there is no such component.
   */
  public Settings watchdog(String component) {
    return inDirectory(component, WATCHDOG);
  }

  private Settings inDirectory(String component, String process) {
    Path directory = Path.of(common.get(Setting.DIR)).resolve(process).resolve(component);
    return component(component).with(Setting.DIR, directory);
  }
}
