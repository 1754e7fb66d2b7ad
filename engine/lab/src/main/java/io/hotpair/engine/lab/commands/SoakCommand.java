package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.lab.drill.soak.Soak;
import io.hotpair.engine.lab.drill.soak.SoakPlan;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a soak test, which keeps a cluster under load for a long time. */
@Command(
    name = "soak",
    description = {
      "Checks that disk use, memory and latency stay level under load. Runs a watchdog and two"
          + " nodes on this machine for several minutes, with snapshots and retention on.",
      "With --windows, it instead compares latencies with and without snapshots, in alternating"
          + " windows.",
      "The exit code is 0 only if all checks pass."
    },
    showDefaultValues = true)
public final class SoakCommand extends Subcommand {
  private static final int MAX_RATE = 1_000_000;
  private static final int MAX_MINUTES = 24 * 60;
  private static final int MAX_WINDOWS = 100;
  private static final int MAX_WINDOW_S = 600;
  private static final long MAX_BOOK = 50_000_000;
  private static final long SNAPSHOTS_PER_SOAK = 30;
  private static final long SEGMENTS_PER_SNAPSHOT = 2;
  private static final long LEAST_SEGMENT_RECORDS = 10_000;
  private static final int MOST_SAMPLES = 60;

  @Mixin private SettingsOptions options;
  @Mixin private OrderOption order;
  @Mixin private ServiceOptions service;
  @Mixin private OperationsOption operations;

  @Option(
      names = "--minutes",
      paramLabel = "MINUTES",
      description = "Duration of the load.",
      defaultValue = "30")
  private long minutes;

  @Option(
      names = "--rate",
      paramLabel = "RATE",
      description = "Operations per second.",
      defaultValue = "5000")
  private long rate;

  @Option(
      names = "--every",
      paramLabel = "SECONDS",
      description = "Seconds between samples. Default: a sixtieth of the duration.")
  private Long every;

  @Option(
      names = "--windows",
      paramLabel = "N",
      description =
          "Number of window pairs. In each pair, the hot standby takes snapshots during one window"
              + " only.",
      defaultValue = "0")
  private int windows;

  @Option(
      names = "--window",
      paramLabel = "SECONDS",
      description = "Length of each window in seconds.",
      defaultValue = "15")
  private long window;

  @Option(
      names = "--book",
      paramLabel = "ORDERS",
      description =
          "Number of resting orders in the book at the start. Default: 0, or 1000000 with"
              + " --windows.")
  private Long book;

  @Option(
      names = "--fill-rate",
      paramLabel = "RATE",
      description = "Operations per second while the book is filled.",
      defaultValue = "10000")
  private long fillRate;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed for generated operations.",
      defaultValue = "1")
  private long seed;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "An empty directory for journals and logs. Default: a new directory in ./hotpair-drill.")
  private Path directory;

  @Option(names = "--keep", description = "Keep the default directory even if the soak passes.")
  private boolean isKept;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the result to this file as JSON.")
  private Path json;

  @Override
  public Integer call() throws Exception {
    SoakPlan plan = plan();
    EndSignals.handle(Thread.currentThread()::interrupt);
    boolean isTerminal = System.getenv("HOTPAIR_TERMINAL") != null;
    return Soak.run(plan, out(), isTerminal) ? 0 : 1;
  }

  private SoakPlan plan() {
    OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE);
    OptionChecks.requireIn(spec, "--fill-rate", fillRate, 1, MAX_RATE);
    OptionChecks.requireIn(spec, "--minutes", minutes, 1, MAX_MINUTES);
    OptionChecks.requireIn(spec, "--windows", windows, 0, MAX_WINDOWS);
    OptionChecks.requireIn(spec, "--window", window, 1, MAX_WINDOW_S);
    Settings settings = service.over(options.settings());
    ServiceKind carried = ServiceKind.of(settings);
    Optional<Path> played = operations.fileFor(carried);
    FlowSources.check(carried.flow(), played);
    boolean hasBook = carried == ServiceKind.ORDERBOOK;
    long orders = book == null ? (windows > 0 && hasBook ? 1_000_000 : 0) : book;
    OptionChecks.require(spec, hasBook || orders == 0, "--book " + orders, "0 for " + carried);
    OptionChecks.requireIn(spec, "--book", orders, 0, MAX_BOOK);
    long seconds = TimeUnit.MINUTES.toSeconds(minutes);
    long sampleSeconds = every == null ? Math.max(1, seconds / MOST_SAMPLES) : every;
    OptionChecks.requireIn(spec, "--every", sampleSeconds, 1, seconds);
    OptionChecks.requireWritable("--json", json);
    return new SoakPlan(
        rate,
        seconds,
        sampleSeconds,
        windows,
        window,
        orders,
        fillRate,
        seed,
        Optional.ofNullable(directory),
        isKept,
        Optional.ofNullable(json),
        windows > 0 ? withoutSchedule(settings) : withSchedule(settings, seconds),
        played,
        order.isStrictFor(
            ServiceKind.of(settings), played, Math.max(1, rate * seconds), this::printLine));
  }

  /**
   * Returns settings that schedule snapshots often enough for disk use to level off within the
   * test. Values that the user has set explicitly are not changed.
   */
  private Settings withSchedule(Settings settings, long seconds) {
    long operations = Math.max(1, rate * seconds / SNAPSHOTS_PER_SOAK);
    Settings all =
        orElse(
            SnapshotSettings.withShortHistory(settings), Setting.SNAPSHOT_OPERATIONS, operations);
    all =
        all.isGiven(Setting.RETENTION)
            ? all
            : all.with(
                Setting.RETENTION, RetentionPolicy.DELETE); // a leak must not pass for history
    all = orElse(all, Setting.SNAPSHOT_PRIMARY_FACTOR, 2);
    return orElse(
        all,
        Setting.JOURNAL_SEGMENT_RECORDS,
        Math.max(LEAST_SEGMENT_RECORDS, operations / SEGMENTS_PER_SNAPSHOT));
  }

  /** Disables scheduled snapshots, so that snapshots are taken only on request. */
  private static Settings withoutSchedule(Settings settings) {
    return settings
        .with(Setting.SNAPSHOT_OPERATIONS, 0)
        .with(Setting.SNAPSHOT_BYTES, 0)
        .with(Setting.SNAPSHOT_INTERVAL_S, 0);
  }

  private static Settings orElse(Settings settings, Setting setting, long value) {
    return settings.isGiven(setting) ? settings : settings.with(setting, value);
  }
}
