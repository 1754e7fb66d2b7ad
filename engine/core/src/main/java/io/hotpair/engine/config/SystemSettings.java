package io.hotpair.engine.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The settings of a system, which consists of several replicated services called components. All
 * processes of the system read the same file. Immutable.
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
 * <p>Each component is a separate cluster, with its own name, ports and directories. {@link
 * #component} returns the settings of that cluster.
 */
public final class SystemSettings {
  /** The number of ports that each cluster uses. */
  private static final int PORTS = 100;

  /** The name that stands for the watchdog's host wherever a host name is expected. */
  public static final String WATCHDOG = "watchdog";

  /** A whole word that is not a site's name. */
  private static final Pattern SITE_ENTRY = Pattern.compile("(?<![\\w-])[\\w-]++(?!\\s*=)");

  private final SystemFile file;
  private final Settings common;

  /**
   * A link, which turns the outputs on one component's stream into operations of another component.
   *
   * @param from the component that publishes the outputs.
   * @param stream the name of the stream.
   * @param to the component that receives the operations.
   */
  public record Link(String from, String stream, String to) {
    /**
     * Returns the name by which the receiving component knows the stream, such as {@code
     * matching.trades}.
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
   * Loads a system file.
   *
   * @param file a file in {@link java.util.Properties} format, encoded in UTF-8. If a key is
   *     repeated, its last value counts.
   * @throws SettingsException if the file cannot be read or is invalid.
   */
  public static SystemSettings load(Path file) {
    SystemFile read = new SystemFile(file.toString(), PropertiesText.read("system file", file));
    return new SystemSettings(read, read.common);
  }

  /** Returns a copy in which one of the settings that all components share is replaced. */
  public SystemSettings with(Setting setting, Object value) {
    return new SystemSettings(file, common.with(setting, value));
  }

  /**
   * Returns a copy in which one shared setting is replaced. The text is parsed like a value in a
   * settings file, so it may be quoted.
   *
   * @throws SettingsException if the key is unknown, or the text is malformed.
   */
  public SystemSettings withWritten(String key, String text) {
    return new SystemSettings(file, common.withWritten(key, text));
  }

  /** Returns the names of the components, in file order. */
  public List<String> components() {
    return List.copyOf(file.components.keySet());
  }

  /** Returns the names of the hosts, in file order. */
  public List<String> hosts() {
    return List.copyOf(file.hosts.keySet());
  }

  /**
   * Returns the names of the components that have a replica on a host.
   *
   * @throws SettingsException if the host is not in {@link #hosts()}.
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
   * Returns the names of the hosts that run a replica of a component. If the file lists the hosts
   * by name, the preferred host for the primary comes first.
   *
   * @throws SettingsException if the component is not in {@link #components()}.
   */
  public List<String> replicasOf(String component) {
    return find(component).hosts();
  }

  /**
   * Returns whether the file gives an order of preference for the host of a component's primary.
   *
   * @throws SettingsException if the component is not in {@link #components()}.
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
   * Returns how long a component must be fully redundant before its primary moves back to the
   * preferred host.
   *
   * @return the delay in seconds, or 0 if a primary never moves back automatically.
   */
  public long returnAfterSeconds() {
    return file.returnAfterSeconds;
  }

  /** Returns the links from which a component receives operations. */
  public List<Link> linksTo(String component) {
    return file.links.stream().filter(link -> link.to().equals(component)).toList();
  }

  /** Returns the links that consume a component's outputs. */
  public List<Link> linksFrom(String component) {
    return file.links.stream().filter(link -> link.from().equals(component)).toList();
  }

  /**
   * Returns the settings that all components share. They include the settings that apply to a whole
   * process.
   */
  public Settings common() {
    // The sites name hosts, which only a component's settings turn into nodes.
    return common.get(Setting.SITES).isBlank() ? common : common.with(Setting.SITES, "");
  }

  /**
   * Returns the settings for a client or a subscriber of a component. The result can be used like
   * the settings of a standalone cluster.
   *
   * @throws SettingsException if the component is not in {@link #components()}.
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
            .with(Setting.CLUSTER, clusterOf(component))
            .with(Setting.NODES, nodes)
            .with(Setting.PORT_BASE, portBase);
    for (Map.Entry<Setting, String> own : found.own().entrySet()) {
      settings = settings.with(own.getKey(), own.getValue());
    }
    String sites = settings.get(Setting.SITES);
    return sites.isBlank() ? settings : settings.with(Setting.SITES, withNodeIds(sites, found));
  }

  /**
   * Replaces the hosts' names in {@code hotpair.sites}, and leaves out the hosts without a replica.
   */
  private String withNodeIds(String sites, SystemFile.Component component) {
    return SITE_ENTRY
        .matcher(sites)
        .replaceAll(word -> {
          String host = word.group();
          if (component.hosts().contains(host)) {
            return Integer.toString(nodeId(host));
          }
          return hosts().contains(host) ? "" : host;
        });
  }

  private String clusterOf(String component) {
    return file.name + "." + component;
  }

  /**
   * Returns the node id of a host. All replicas on the host use this id, each in its own component.
   *
   * @throws SettingsException if the host is not in {@link #hosts()}.
   */
  public int nodeId(String host) {
    requireHost(host);
    return hosts().indexOf(host);
  }

  /**
   * Returns the settings for a component's replica on a host. The result can be used like the
   * settings of a node in a standalone cluster. A replica with these settings keeps its outputs for
   * the links that read them.
   *
   * @throws SettingsException if the component does not exist, or has no replica on this host.
   */
  public Settings replica(String component, String host) {
    boolean isThere = componentsOn(host).contains(component);
    file.require(isThere, "component", component, "has no replica on host " + host);
    List<Settings.OutgoingLink> outgoing =
        linksFrom(component).stream()
            .map(link -> new Settings.OutgoingLink(link.stream(), clusterOf(link.to())))
            .toList();
    return inDirectory(component, host)
        .with(Setting.NODE_ID, nodeId(host))
        .withOutgoingLinks(outgoing);
  }

  /**
   * Returns the settings for a component's watchdog. The result can be used like the settings of a
   * standalone cluster's watchdog.
   *
   * @throws SettingsException if the component is not in {@link #components()}.
   */
  public Settings watchdog(String component) {
    return inDirectory(component, WATCHDOG);
  }

  private Settings inDirectory(String component, String process) {
    Path directory = Path.of(common.get(Setting.DIR)).resolve(process).resolve(component);
    return component(component).with(Setting.DIR, directory);
  }
}
