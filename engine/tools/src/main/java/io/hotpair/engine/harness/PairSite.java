package io.hotpair.engine.harness;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.process.ProcessLog;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the processes of one component have their files, and what people call them. A pair is the
 * only component of a system, and has no name.
 */
public final class PairSite {
  private final String component;
  private final Settings settings;
  private final List<Integer> nodeIds;
  private final List<Integer> followerIds;
  private final Map<String, Part> parts = new LinkedHashMap<>();

  /** What a process has of the component: its watchdog, or a node. */
  private record Part(String process, String title, Path directory) {}

  private PairSite(String component, Settings settings) {
    this.component = component;
    this.settings = settings;
    nodeIds = List.copyOf(TopologySettings.nodesOf(settings).keySet());
    followerIds =
        Stream.concat(nodeIds.stream(), TopologySettings.observersOf(settings).keySet().stream())
            .toList();
  }

  /** A pair that is there alone: each node, A, B and so on, is a process with a directory. */
  public static PairSite alone(Settings settings, Path directory) {
    PairSite site = new PairSite("", settings);
    for (String name : Site.watchdogsOf(settings)) {
      site.parts.put(name, new Part(name, name, directory.resolve(name)));
    }
    for (int id : site.followerIds) {
      String name = Site.nameOf(id);
      String letter = Character.toString('A' + site.followerIds.indexOf(id));
      site.parts.put(name, new Part(name, letter, directory.resolve(name)));
    }
    return site;
  }

  /** A component of a system, whose nodes are called as their hosts, each of which is a process. */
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

  /** Its name, and how it begins a line about it; both empty for a pair. */
  public String component() {
    return component;
  }

  public String prefix() {
    return component.isEmpty() ? "" : component + ": ";
  }

  /** Settings of those who talk to it. */
  public Settings settings() {
    return settings;
  }

  /** The nodes, without those that only watch. */
  public List<Integer> nodeIds() {
    return nodeIds;
  }

  /** The nodes, then those that only watch. */
  public List<Integer> followerIds() {
    return followerIds;
  }

  /** The watchdogs, the nodes, and those that only watch. */
  List<String> names() {
    return List.copyOf(parts.keySet());
  }

  /** {@code hotpair.dir} of the watchdog or a node. */
  public Path directoryOf(String name) {
    return parts.get(name).directory();
  }

  public Path eventsOf(String name) {
    boolean isNode = PairObserver.nodeOf(name) >= 0;
    return ProcessLog.file(directoryOf(name), isNode ? name : Site.WATCHDOG);
  }

  /** The watchdog or a node as people call it. */
  public String titleOf(String name) {
    return parts.containsKey(name) ? parts.get(name).title() : name;
  }

  public String letterOf(int nodeId) {
    return titleOf(Site.nameOf(nodeId));
  }

  /** The process that carries a node. */
  public String processOf(int nodeId) {
    return parts.get(Site.nameOf(nodeId)).process();
  }

  /** What a process has of the component; empty if nothing. */
  public Optional<String> nameOn(String process) {
    return parts.keySet().stream()
        .filter(name -> parts.get(name).process().equals(process))
        .findFirst();
  }

  /** {@code hotpair.dir} of a node. */
  public Path directoryOf(int nodeId) {
    return directoryOf(Site.nameOf(nodeId));
  }
}
