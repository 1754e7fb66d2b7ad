package io.hotpair.engine.backup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.watchdog.RestoredRegister;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The plan for a restore, which has passed all checks that are possible before files are written.
 *
 * @param points the restore points, keyed by cluster name. The map is empty if only watchdogs are
 *     restored.
 */
record RestorePlan(
    RestoreId id,
    List<String> clusterNames,
    Map<String, RestorePoint> points,
    List<WatchdogSettings> watchdogs,
    List<String> warnings) {
  static RestorePlan of(RestoreContext context) throws IOException {
    if (context.nodes.isEmpty() && context.watchdogs.isEmpty()) {
      throw new IllegalArgumentException(
          "a restore needs node(..), watchdog(..), system(..) or component(..)");
    }
    if (context.system != null && context.component != null) {
      throw new IllegalArgumentException("a restore takes system(..) or component(..), not both");
    }
    context.nodes.forEach(RestorePlan::requireListed);
    List<WatchdogSettings> watchdogs =
        context.watchdogs.stream().map(WatchdogSettings::read).toList();
    requireEmptyDirectories(context);
    List<String> warnings = new ArrayList<>();
    Map<String, RestorePoint> points =
        context.nodes.isEmpty() ? Map.of() : choosePoints(context, warnings::add);
    RestoreId id = chooseId(context, points.values());
    for (WatchdogSettings watchdog : watchdogs) {
      // A system may have components without sites.
      if (context.system == null || watchdog.roster().sites().exist()) {
        requireSite(id, watchdog.roster().sites());
      }
    }
    return new RestorePlan(id, clusterNames(context), points, watchdogs, warnings);
  }

  private static void requireSite(RestoreId id, Sites sites) {
    if (!id.site().isEmpty()
        && sites.all().stream().noneMatch(site -> site.name().equals(id.site()))) {
      throw BackupException.refusal(
          "The restore id names the site '%s', which hotpair.sites lacks. Nothing was written. Use the same hotpair.sites on every host.",
          id.site());
    }
  }

  long clusterId(Settings process) {
    return id.clusterId(clusterNames.indexOf(process.get(Setting.CLUSTER)));
  }

  private static List<String> clusterNames(RestoreContext context) {
    SystemSettings system = context.system;
    if (system != null) {
      return system.components().stream()
          .map(it -> system.component(it).get(Setting.CLUSTER))
          .toList();
    }
    List<String> names =
        Stream.concat(context.nodes.stream(), context.watchdogs.stream())
            .map(process -> process.get(Setting.CLUSTER))
            .distinct()
            .toList();
    if (names.size() > 1) {
      throw BackupException.refusal("All processes must have the same hotpair.cluster: %s.", names);
    }
    return names;
  }

  private static void requireListed(Settings node) {
    Topology topology = Host.of(node).topology();
    if (!topology.nodeIds().contains(nodeId(node))
        && !topology.observerIds().contains(nodeId(node))) {
      throw node.refuse(Setting.NODE_ID, "must be in hotpair.nodes or hotpair.observers");
    }
  }

  private static int nodeId(Settings node) {
    return node.getInt(Setting.NODE_ID, 0, Topology.MAX_NODE_ID);
  }

  private static void requireEmptyDirectories(RestoreContext context) throws IOException {
    Set<Path> seen = new HashSet<>();
    for (Path directory : directories(context)) {
      if (!seen.add(directory)) {
        throw BackupException.refusal(
            "%s is given for two processes. Each needs a directory of its own.", directory);
      }
    }
    for (Settings node : context.nodes) {
      NodeDirectory.requireUsable(SourceNode.directoryOf(node));
    }
    for (Settings watchdog : context.watchdogs) {
      NodeDirectory.requireEmpty(SourceNode.directoryOf(watchdog), RestoredRegister.LEFTOVERS);
    }
  }

  static List<Path> directories(RestoreContext context) {
    return Stream.concat(context.nodes.stream(), context.watchdogs.stream())
        .map(SourceNode::directoryOf)
        .toList();
  }

  private static Map<String, RestorePoint> choosePoints(
      RestoreContext context, Consumer<String> onWarning) throws IOException {
    Path backup = context.backup;
    if (backup == null) {
      throw BackupException.refusal("To restore a node, name the backup with --from.");
    }
    SystemSettings system = context.system;
    if (system == null) {
      String name = clusterNames(context).get(0);
      SingleComponent component = context.component;
      return Map.of(
          name,
          component == null
              ? PointChoice.choose(context, backup, name, onWarning)
              : component.choosePoint(context, backup, onWarning));
    }
    if (context.toSequence != 0 || context.snapshotBefore != Long.MAX_VALUE) {
      throw BackupException.refusal(
          "The components of a system have separate sequences. Use --to-time, or --component.");
    }
    Map<String, RestorePoint> wanted = new LinkedHashMap<>();
    List<SystemSettings.Link> links = new ArrayList<>();
    for (String component : system.components()) {
      String name = system.component(component).get(Setting.CLUSTER);
      wanted.put(
          component, PointChoice.choose(context, backup.resolve(component), name, onWarning));
      links.addAll(system.linksTo(component));
    }
    Map<String, RestorePoint> points = new LinkedHashMap<>();
    ConsistentCut.of(wanted, links, component -> streamsOf(context, component), onWarning)
        .values()
        .forEach(point -> points.put(point.manifest().source().clusterName(), point));
    return points;
  }

  private static List<String> streamsOf(RestoreContext context, String component) {
    ReplicatedService service = Objects.requireNonNull(context.services).apply(component);
    OutputStreams streams =
        ServiceInstances.use(
            service, it -> new ReplicatedState(it, AnswerOutput.NONE, 1).outputStreams());
    return streams == null ? List.of() : streams.names();
  }

  private static RestoreId chooseId(RestoreContext context, Collection<RestorePoint> points) {
    if (context.restoreId == null || context.restoreId.equals(RestoreContext.NEW_ID)) {
      // The same command on every host would create as many clusters, none of which could start.
      if (points.isEmpty() || (context.restoreId == null && !includesFirstNode(context))) {
        throw BackupException.refusal(
            "All directories of the new cluster need the same restore id. Nothing was written."
                + " Restore the node with the lowest id first, and pass the id that it prints with"
                + " --restore-id. To begin with another node, pass '--restore-id new' there.");
      }
      return RestoreId.create(points, siteOfFirstNode(context));
    }
    RestoreId id = RestoreId.parse(context.restoreId, clusterNames(context).size());
    if (!points.isEmpty() && !id.isFor(points)) {
      throw BackupException.refusal(
          "The restore id %s belongs to another backup or another restore point. Nothing was"
              + " written. Use the same backup and the same point on every host.",
          id);
    }
    return id;
  }

  /** The new cluster starts where its restore begins, because the other site may be lost. */
  private static String siteOfFirstNode(RestoreContext context) {
    return context.nodes.stream()
        .sorted(Comparator.comparingInt(RestorePlan::nodeId))
        .flatMap(node -> Stream.ofNullable(SiteSettings.of(node).of(nodeId(node))))
        .map(Site::name)
        .findFirst()
        .orElse("");
  }

  private static boolean includesFirstNode(RestoreContext context) {
    SystemSettings system = context.system;
    Stream<Settings> clusters =
        system == null
            ? context.nodes.stream()
            : system.components().stream().map(system::component);
    int first =
        clusters
            .flatMap(cluster -> TopologySettings.nodesOf(cluster).keySet().stream())
            .min(Integer::compare)
            .orElseThrow();
    return context.nodes.stream().anyMatch(node -> nodeId(node) == first);
  }
}
