package io.hotpair.engine.lab.harness;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.process.server.ProcessLog;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories and display names of one component's nodes and watchdogs. A standalone cluster is
 * treated as a system with a single, unnamed component.
 */
public final class PairSite {
  private final String component;
  private final Settings settings;
  private final List<Integer> nodeIds;
  private final List<Integer> replicaIds;
  private final Map<String, Part> parts = new LinkedHashMap<>();

  /** One of the component's nodes or watchdogs, and the process in which it runs. */
  private record Part(String process, String title, Path directory) {}

  private PairSite(String component, Settings settings) {
    this.component = component;
    this.settings = settings;
    nodeIds = List.copyOf(TopologySettings.nodesOf(settings).keySet());
    replicaIds =
        Stream.concat(nodeIds.stream(), TopologySettings.observersOf(settings).keySet().stream())
            .toList();
  }

  /**
   * Describes a standalone cluster. Each node has its own process and directory. The nodes are
   * displayed as A, B and so on.
   */
  public static PairSite alone(Settings settings, Path directory) {
    PairSite site = new PairSite("", settings);
    for (String name : Site.watchdogsOf(settings)) {
      site.parts.put(name, new Part(name, name, directory.resolve(name)));
    }
    for (int id : site.replicaIds) {
      String name = Site.nameOf(id);
      String letter = Character.toString('A' + site.replicaIds.indexOf(id));
      site.parts.put(name, new Part(name, letter, directory.resolve(name)));
    }
    return site;
  }

  /**
   * Describes one component of a system. Each host is one process, and each node is displayed under
   * its host's name.
   */
  static PairSite of(SystemSettings system, String component) {
    PairSite site = new PairSite(component, system.component(component));
    for (String name : Site.watchdogsOf(system.common())) {
      SystemSettings own = system.with(Setting.DIR, Site.directoryOf(name, system.common()));
      site.parts.put(name, new Part(name, name, directoryIn(own.watchdog(component))));
    }
    for (int id : site.nodeIds) {
      String host = system.hosts().get(id);
      Path directory = directoryIn(system.replica(component, host));
      site.parts.put(Site.nameOf(id), new Part(host, host, directory));
    }
    return site;
  }

  private static Path directoryIn(Settings settings) {
    return Path.of(settings.get(Setting.DIR));
  }

  /** Returns the component's name, or an empty string for a standalone cluster. */
  public String component() {
    return component;
  }

  public String prefix() {
    return component.isEmpty() ? "" : component + ": ";
  }

  /** Returns the settings for the component's clients. */
  public Settings settings() {
    return settings;
  }

  /** Returns the ids of the nodes, excluding observers. */
  public List<Integer> nodeIds() {
    return nodeIds;
  }

  /** Returns the ids of the nodes, followed by the ids of the observers. */
  public List<Integer> replicaIds() {
    return replicaIds;
  }

  /** Returns the names of the watchdogs, nodes and observers. */
  List<String> names() {
    return List.copyOf(parts.keySet());
  }

  /** Returns the {@code hotpair.dir} of a watchdog or a node. */
  public Path directoryOf(String name) {
    return parts.get(name).directory();
  }

  public Path eventsOf(String name) {
    boolean isNode = PairObserver.nodeOf(name) >= 0;
    return ProcessLog.file(directoryOf(name), isNode ? name : Site.WATCHDOG);
  }

  /** Returns the display name of a watchdog or a node. */
  public String titleOf(String name) {
    return parts.containsKey(name) ? parts.get(name).title() : name;
  }

  public String letterOf(int nodeId) {
    return titleOf(Site.nameOf(nodeId));
  }

  /** Returns the name of the process in which a node runs. */
  public String processOf(int nodeId) {
    return parts.get(Site.nameOf(nodeId)).process();
  }

  /**
   * Returns the name of this component's node or watchdog that runs in the given process. The
   * result is empty if the process runs neither.
   */
  public Optional<String> nameOn(String process) {
    return parts.keySet().stream()
        .filter(name -> parts.get(name).process().equals(process))
        .findFirst();
  }

  /** Returns a node's {@code hotpair.dir}. */
  public Path directoryOf(int nodeId) {
    return directoryOf(Site.nameOf(nodeId));
  }
}
