package io.hotpair.engine.operator.commands;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.BackupException;
import io.hotpair.engine.backup.BackupListener;
import io.hotpair.engine.backup.BackupResult;
import io.hotpair.engine.backup.CopyProgress;
import io.hotpair.engine.backup.SequenceRange;
import io.hotpair.engine.command.DurationConverter;
import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.operator.inspect.Sizes;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.report.Json;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Backs up a running node, or the replicas of a system on this host. */
@Command(
    name = "backup",
    description = {
      "Copies the committed history of a running node or observer into a directory. Run it on the"
          + " node's host. A later run adds only what is new. The files never change, so rsync or"
          + " 'aws s3 sync' can copy the directory elsewhere.",
      "With --system and --host, each component on the host goes into a subdirectory."
    })
public final class BackupCommand extends Subcommand implements BackupListener {
  private static final long MIB = 1 << 20;
  private static final double MIN_RATE = 0.001;
  private static final double MAX_RATE = 1_000_000;

  @Mixin private SettingsOptions options;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "A new or empty directory, or an earlier backup of the same cluster.")
  private Path target;

  @Option(
      names = "--follow",
      description = "Repeat the backup until SIGTERM or Ctrl-C, also across restarts of the node.")
  private boolean isFollowing;

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      defaultValue = "5s",
      description = "With --follow, the pause between two runs. Default: ${DEFAULT-VALUE}.")
  private Duration interval;

  @Option(
      names = "--rate",
      paramLabel = "MIB",
      defaultValue = "" + BackupContext.DEFAULT_MAX_BYTES_PER_SECOND / MIB,
      description = "Disk rate limit in MiB per second; 0 for none. Default: ${DEFAULT-VALUE}.")
  private double rate;

  @Option(
      names = "--keep",
      paramLabel = "AGE",
      converter = DurationConverter.class,
      description =
          "How far back a restore must be possible, for example 30d. Files that are needed "
              + "only for older restore points are deleted. Default: keep everything.")
  private Duration keep;

  @Option(names = "--json", description = "Print one JSON object for each run and cluster.")
  private boolean isJson;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  private String lastWarning = "";

  @Override
  public Integer call() throws InterruptedException {
    boolean isRate = rate == 0 || (rate >= MIN_RATE && rate <= MAX_RATE);
    OptionChecks.require(spec, isRate, "--rate " + rate, "0, or 0.001 to 1000000");
    OptionChecks.require(spec, !interval.isZero(), "--every", "above 0");
    BackupContext context =
        source().to(target).maxBytesPerSecond(Math.round(rate * MIB)).keep(keep).listener(this);
    try (Backup backup = Backup.open(context)) {
      stopAtEnd(backup);
      if (isFollowing) {
        backup.follow(interval);
      } else {
        backup.run();
      }
    }
    return 0;
  }

  private void stopAtEnd(Backup backup) {
    Lifetime lifetime = new Lifetime(isTied);
    Thread stopper =
        new Thread(
            () -> {
              try {
                lifetime.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              backup.stop();
            },
            "backup-stopper");
    stopper.setDaemon(true);
    stopper.start();
  }

  private BackupContext source() {
    if (!options.isOfSystem()) {
      return new BackupContext().settings(options.settings());
    }
    SystemSettings system = options.system();
    String host = options.requireHost();
    return new BackupContext().system(system, host, options.chosen(system.componentsOn(host)));
  }

  @Override
  public void onProgress(CopyProgress progress) {
    printProgress(err(), progress);
  }

  static void printProgress(PrintWriter err, CopyProgress progress) {
    err.printf(
            Locale.ROOT,
            "%s: %s %.0f%%, %s so far%n",
            progress.cluster(),
            progress.task(),
            progress.fraction() * 100,
            Sizes.text(progress.bytes()))
        .flush();
  }

  @Override
  public void onCompleted(BackupResult result) {
    lastWarning = "";
    if (isJson) {
      printLine(json(result));
    } else if (!isFollowing || result.addedBytes() > 0) {
      printf(
          "%s: backed up to sequence %d in %s; added %,d records (%s), total %s; restorable"
              + " sequences: %s%n",
          result.cluster(),
          result.lastSequence(),
          result.directory(),
          result.addedRecords(),
          Sizes.text(result.addedBytes()),
          Sizes.text(result.totalBytes()),
          result.restorable().stream().map(Object::toString).collect(Collectors.joining(", ")));
    }
  }

  private static Json json(BackupResult result) {
    return new Json()
        .put("cluster", result.cluster())
        .put("directory", result.directory().toString())
        .put("lastSequence", result.lastSequence())
        .put("addedRecords", result.addedRecords())
        .put("addedBytes", result.addedBytes())
        .put("totalBytes", result.totalBytes())
        .put("restorable", json(result.restorable()))
        .put("missedRecords", json(result.missedRecords()))
        .put("missedOutputs", json(result.missedOutputs()));
  }

  private static List<List<Long>> json(List<SequenceRange> ranges) {
    return ranges.stream().map(range -> List.of(range.first(), range.last())).toList();
  }

  /**
   * Prints a warning unless it is the same as the previous warning. This avoids repeating one
   * message for every backup attempt while a node is down.
   */
  @Override
  public void onWarning(BackupException problem) {
    String message = problem.getMessage();
    if (!message.equals(lastWarning)) {
      lastWarning = message;
      printError("hotpair: WARNING: " + message);
    }
  }
}
