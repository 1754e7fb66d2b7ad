package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.operator.console.ShownProcess;
import io.hotpair.engine.operator.shadow.CommittedPosition;
import io.hotpair.engine.operator.shadow.Shadow;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Compares a new build of a service with the current build, using the cluster's committed records.
 */
@Command(
    name = "shadow",
    description = {
      "Compares a new build of a service with the current build. Runs beside a node or an observer,"
          + " applies each committed record to both builds, and reports the first operation whose"
          + " result differs. The cluster never waits for it. It runs until SIGTERM or Ctrl-C.",
      "With --from, it replays a node's journal at full speed instead.",
      "The exit code is 0 only if nothing differs."
    })
public final class ShadowCommand extends Subcommand {
  private static final int RECORDS = 10_000;

  /**
   * How long to pause after catching up with the node. More frequent polling would take CPU time
   * from the node.
   */
  private static final long IDLE_MS = 100;

  /**
   * The percentage of one core that the command may use while a node is running on the same host.
   * The work is done in short slices, so that other threads on the core wait only briefly.
   */
  private static final int CORE_PERCENT = 50;

  private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(10);

  @Mixin private SettingsOptions options;

  @Option(
      names = "--jar",
      paramLabel = "FILES",
      description =
          "Jars of the new build, as a class path. Default: the current build, for use with"
              + " --rules.")
  private String jar;

  @Option(
      names = "--against",
      paramLabel = "FILES",
      description = "Jars of the current build. Default: hotpair.service.jar.")
  private String against;

  @Option(
      names = "--service",
      paramLabel = "CLASS",
      description =
          "The service class in both builds. Default: hotpair.service, or the class that the jars"
              + " declare.")
  private String service;

  @Option(
      names = "--rules",
      paramLabel = "VERSION",
      defaultValue = "-1",
      description = "Run the new build with this service version, and list the differences.")
  private int rules;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "Replay this node directory, or a copy of it, up to the record that is last when the command starts.")
  private Path from;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  @Override
  public Integer call() throws Exception {
    Settings settings = options.settings();
    String name = service == null ? ServiceKind.nameIn(settings) : service;
    String present = against == null ? settings.get(Setting.SERVICE_JAR) : against;
    ServiceKind presentBuild =
        against == null ? ServiceKind.of(name, present) : ServiceKind.inJars(name, against);
    ServiceKind newBuild =
        jar == null ? ServiceKind.of(name, present) : ServiceKind.inJars(name, jar);
    printLine("current build: " + presentBuild.build());
    printLine("new build: " + newBuild.build());
    if (rules < 0 && presentBuild.build().equals(newBuild.build())) {
      printLine("warning: both builds are loaded from the same file; check --jar and --against");
    }
    Path directory = from == null ? ShownProcess.directoryOf(settings) : from;
    BackupSelection.warningFor(directory).ifPresent(warning -> printLine("warning: " + warning));
    CommittedPosition committed = new CommittedPosition(directory);
    Shadow.Plan plan =
        new Shadow.Plan(
            directory,
            presentBuild,
            newBuild,
            settings.getInt(Setting.SESSION_WINDOW),
            rules,
            from == null ? committed : currentEnd(from),
            from == null ? new Pacer(CORE_PERCENT, SystemNanoClock.INSTANCE) : Pacer.none());
    Lifetime lifetime = new Lifetime(isTied);
    try (committed;
        Shadow shadow = new Shadow(plan, out())) {
      follow(shadow, lifetime);
      shadow.report();
      return shadow.differences() == 0 ? 0 : 1;
    }
  }

  /** Fixes the end of a replay, because a scan follows what a running node appends. */
  private static LongSupplier currentEnd(Path directory) {
    if (BackupManifests.isBackup(directory)) {
      return () -> Long.MAX_VALUE; // The scan ends with the backup's manifest.
    }
    try (JournalScan scan = JournalScan.open(directory, Long.MAX_VALUE)) {
      scan.next(); // passes over the last segment
      long end = scan.epochs().lastSequence();
      return () -> end;
    }
  }

  private void follow(Shadow shadow, Lifetime lifetime) throws InterruptedException {
    long nextReportNs = System.nanoTime() + REPORT_NS;
    boolean isOver = false;
    while (!isOver) {
      int count = shadow.run(RECORDS);
      isOver = lifetime.endsWithin(count < RECORDS ? IDLE_MS : 0) || (from != null && count == 0);
      if (System.nanoTime() - nextReportNs > 0) {
        nextReportNs = System.nanoTime() + REPORT_NS;
        printf("record %,d, %,d differences", shadow.sequence(), shadow.differences());
        if (from == null) {
          printf(", %,d behind the node", shadow.behind());
        }
        printLine("");
      }
    }
  }
}
