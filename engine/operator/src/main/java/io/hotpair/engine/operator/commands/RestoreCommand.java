package io.hotpair.engine.operator.commands;

import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.backup.RestoreResult;
import io.hotpair.engine.backup.RestoredCluster;
import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.operator.inspect.Timestamps;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Fills the empty directories of a new cluster from a backup. */
@Command(
    name = "restore",
    description = {
      "Fills the empty directories of a new cluster from a backup. By default it "
          + "restores one node: the settings give the node's id and its directory, "
          + "hotpair.dir. Restore the node with the lowest id first: that prints the options "
          + "for the other hosts. Then start all processes without --create.",
      "With --system, it fills the directories of --host, or of all hosts without that option."
          + " Add --component to restore only that component, from the system's backup or its own."
    })
public final class RestoreCommand extends Subcommand {
  @Mixin private SettingsOptions options;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description = "The backup, or a copy of it. Not needed for a watchdog alone.")
  private Path backup;

  @Option(
      names = "--to-sequence",
      paramLabel = "N",
      description = "Restore the state after this record. Default: the end of the backup.")
  private Long sequence;

  @Option(
      names = "--to-time",
      paramLabel = "T",
      converter = Timestamps.class,
      description = "Restore the state at this time." + Timestamps.HELP)
  private Long timeNs;

  @Option(
      names = "--snapshot-before",
      paramLabel = "N",
      description = "Use only snapshots before this record, for example if a later one is corrupt.")
  private Long snapshotBefore;

  @Option(
      names = "--restore-id",
      paramLabel = "ID",
      description =
          "The id that the restore on the first host printed. The first restore is normally"
              + " for the node with the lowest id. To restore another node first, pass 'new'.")
  private String restoreId;

  @Option(
      names = "--node",
      paramLabel = "ID=DIR",
      description = "Fill this directory for a node or an observer. May be repeated.")
  private Map<Integer, Path> nodes = new LinkedHashMap<>();

  @Option(
      names = "--watchdog",
      paramLabel = "DIR",
      arity = "0..1",
      description = "Fill this directory for the watchdog. Without DIR, fill hotpair.dir.")
  private String watchdog;

  @Override
  public Integer call() throws Exception {
    RestoreContext context = point();
    List<Path> roots = options.isOfSystem() ? addSystem(context) : addCluster(context);
    Callable<RestoreResult> restore = () -> Restore.run(context);
    for (Path root : roots) {
      Callable<RestoreResult> inner = restore;
      restore = () -> RootOwnedFiles.transferAfter(root, err(), inner);
    }
    report(restore.call());
    return 0;
  }

  private RestoreContext point() {
    if (sequence != null && timeNs != null) {
      throw new ParameterException(spec.commandLine(), "give --to-sequence or --to-time, not both");
    }
    RestoreContext context =
        new RestoreContext().progress(progress -> BackupCommand.printProgress(err(), progress));
    if (sequence != null) {
      OptionChecks.require(spec, sequence >= 1, "--to-sequence " + sequence, "1 or more");
      context.toSequence(sequence);
    }
    Optional.ofNullable(timeNs).map(Instant.EPOCH::plusNanos).ifPresent(context::toTime);
    Optional.ofNullable(backup).ifPresent(context::from);
    Optional.ofNullable(snapshotBefore).ifPresent(context::snapshotBefore);
    Optional.ofNullable(restoreId).ifPresent(context::restoreId);
    return context;
  }

  /** Adds the directories of a single cluster, and returns them. */
  private List<Path> addCluster(RestoreContext context) {
    Settings settings = options.settings();
    List<Path> directories = new ArrayList<>(nodes.values());
    nodes.forEach((id, directory) ->
        context.node(settings.with(Setting.NODE_ID, id).with(Setting.DIR, directory)));
    if (watchdog != null) {
      Path directory = watchdog.isEmpty() ? options.directory() : Path.of(watchdog);
      context.watchdog(settings.with(Setting.DIR, directory));
      directories.add(directory);
    } else if (nodes.isEmpty()) {
      context.node(settings);
      directories.add(options.directory());
    }
    return directories;
  }

  private List<Path> addSystem(RestoreContext context) {
    if (!nodes.isEmpty() || watchdog != null) {
      throw new ParameterException(
          spec.commandLine(),
          "choose a system's directories with --host and --component, not with --node or --watchdog");
    }
    SystemSettings system = options.system();
    Optional<String> only = options.component();
    List<String> all = new ArrayList<>(only.map(system::replicasOf).orElse(system.hosts()));
    all.add(SystemSettings.WATCHDOG);
    List<String> hosts = options.host().map(List::of).orElse(all);
    if (only.isPresent()) {
      context.component(system, only.get(), hosts);
    } else {
      context.system(
          system, hosts, component -> ServiceKind.of(system.component(component)).newService());
    }
    return List.of(options.directory());
  }

  private void report(RestoreResult result) {
    result.warnings().forEach(warning -> printError("hotpair: WARNING: " + warning));
    result.clusters().forEach(this::report);
    if (options.isOfWholeSystem() && !result.clusters().isEmpty()) {
      printLine(
          "Each component ends before the first output that its sender's restore point lacks.");
    }
    result.directories().forEach(directory -> printLine("filled " + directory));
    printLine("restore id: " + result.restoreId());
    if (restoreId == null || restoreId.equals(RestoreContext.NEW_ID)) {
      printLine(
          "Every node and watchdog of the new cluster, or of the site that starts it, needs a restored directory. If any remain:");
      String id = " --restore-id " + result.restoreId();
      String source = options.isOfSystem() ? "--system FILE" + componentOption() : "--config FILE";
      printLine("  hotpair restore " + source + nodeOptions(result) + id);
      printLine("  hotpair restore " + source + watchdogOption() + id);
    }
    printLine("Then start all nodes and the watchdog as usual, without --create.");
  }

  private String componentOption() {
    return options.component().map(name -> " --component " + name).orElse("");
  }

  private String watchdogOption() {
    return options.isOfSystem() ? " --host " + SystemSettings.WATCHDOG : " --watchdog";
  }

  private String nodeOptions(RestoreResult result) {
    if (options.isOfWholeSystem()) {
      String time = timeNs == null ? "" : " --to-time " + Timestamps.text(timeNs);
      return " --host NAME --from DIR" + time;
    }
    String snapshot = snapshotBefore == null ? "" : " --snapshot-before " + snapshotBefore;
    String host = options.isOfSystem() ? " --host NAME" : "";
    return host + " --from DIR --to-sequence " + result.clusters().get(0).sequence() + snapshot;
  }

  private void report(RestoredCluster cluster) {
    long start = cluster.snapshotSequence();
    printf(
        "%s: restored to sequence %d (%s) as the new cluster %016x: %s, %,d records and %,d"
            + " outputs%n",
        cluster.name(),
        cluster.sequence(),
        cluster.time(),
        cluster.clusterId(),
        start == 0 ? "no snapshot" : "the snapshot of record " + start,
        cluster.sequence() - start,
        cluster.outputs());
    if (start == 1 && cluster.backupSequence() == 1) {
      return; // an import has no original cluster
    }
    long omitted = cluster.backupSequence() - cluster.sequence();
    printf(
        "%s: LEFT OUT: %severything that the original cluster committed after %s%n",
        cluster.name(),
        omitted == 0
            ? ""
            : String.format(
                Locale.ROOT,
                "%,d records of the backup (sequences %d to %d), and ",
                omitted,
                cluster.sequence() + 1,
                cluster.backupSequence()),
        cluster.backupTime());
  }
}
