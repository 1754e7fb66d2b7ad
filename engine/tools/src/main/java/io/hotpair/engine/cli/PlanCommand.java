package io.hotpair.engine.cli;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.plan.DrillTimes;
import io.hotpair.engine.plan.HotSystem;
import io.hotpair.engine.plan.Machine;
import io.hotpair.engine.plan.Plan;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Calculates how reliable a system is. */
@Command(
    name = "plan",
    description =
        "Calculates how reliable a system is, by three models, and says what its downtime comes"
            + " from and what one more replica would bring. Starts nothing.",
    showDefaultValues = true)
final class PlanCommand extends Subcommand {
  private static final int MAX_COMPONENTS = 1_000;
  private static final int MAX_REPLICAS = 5;
  private static final int MAX_WATCHDOGS = 9;
  private static final double MIN_PROBABILITY = 1e-6;
  private static final double MAX_MINUTES = 525_600;
  private static final double MAX_DAYS = 365_000;
  private static final double MINUTE_S = 60;
  private static final double DAY_S = 86_400;
  private static final double PERCENT = 100;

  @Option(
      names = "--components",
      description = "Components that must all work.",
      defaultValue = "1")
  private int components;

  @Option(
      names = "--replicas",
      description =
          "Replicas of each component, and so hosts: each carries one of every component.",
      defaultValue = "2")
  private int replicas;

  @Option(
      names = "--system",
      paramLabel = "FILE",
      description = "The file of a system: components and replicas are those that it names.")
  private Path systemFile;

  @Option(
      names = "--probability",
      description =
          "That a host, and so each replica on it, fails on a given day: 0.01 is once in 100 days.",
      defaultValue = "0.01")
  private double probability;

  @Option(
      names = "--repair",
      paramLabel = "MINUTES",
      description = "From a host's failure until it runs again, or another in its place.",
      defaultValue = "60")
  private double repairMinutes;

  @Option(
      names = "--watchdogs",
      description = "Watchdogs, each on a host of its own: one decides, the others stand by.",
      defaultValue = "1")
  private int watchdogs;

  @Option(
      names = "--watchdog-mtbf",
      paramLabel = "DAYS",
      description = "Mean time between failures of a watchdog's host. Default: as the others.")
  private Double watchdogMtbfDays;

  @Option(
      names = "--watchdog-repair",
      paramLabel = "MINUTES",
      description = "From a failure of a watchdog until it runs again. Default: as the others.")
  private Double watchdogRepairMinutes;

  @Option(
      names = "--common",
      paramLabel = "PERCENT",
      description =
          "The part of all failures that take every host at once: power, network, an operation that"
              + " no replica can apply. Where nothing is known, 1 to 10 are usual.",
      defaultValue = "1")
  private double commonPercent;

  @Option(
      names = "--drill",
      paramLabel = "FILE",
      description =
          "What 'hotpair drill --json FILE' has measured here: how long a failover takes, and a"
              + " node until it is hot again. Default: 20 ms and 5 s.")
  private Path drill;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean isJson;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "Draw availability over replicas and repair time.")
  private Path svg;

  @Override
  public Integer call() {
    if (systemFile != null) {
      SystemSettings system = SystemSettings.load(systemFile);
      components = system.components().size();
      replicas = fewestReplicas(system);
    }
    Plan plan = new Plan(components, system());
    OptionChecks.requireWritable("--svg", svg);
    if (svg != null) {
      write(plan.svg());
    }
    out().print(isJson ? plan.json() + "\n" : plan.text());
    return 0;
  }

  private static int fewestReplicas(SystemSettings system) {
    return system.components().stream()
        .mapToInt(component -> system.replicasOf(component).size())
        .min()
        .orElseThrow();
  }

  private HotSystem system() {
    OptionChecks.requireIn(spec, "--components", components, 1, MAX_COMPONENTS);
    OptionChecks.requireIn(spec, "--replicas", replicas, 1, MAX_REPLICAS);
    OptionChecks.requireIn(spec, "--watchdogs", watchdogs, 1, MAX_WATCHDOGS);
    require(
        probability >= MIN_PROBABILITY && probability < 1,
        "--probability " + probability,
        "0.000001 or more, and below 1");
    require(
        commonPercent >= 0 && commonPercent <= PERCENT, "--common " + commonPercent, "0 to 100");
    DrillTimes times = drill == null ? DrillTimes.USUAL : drillTimes();
    double mtbfS = DAY_S / probability;
    double repairS = minutes("--repair", repairMinutes);
    Machine watchdog =
        new Machine(
            watchdogMtbfDays == null ? mtbfS : days("--watchdog-mtbf", watchdogMtbfDays),
            watchdogRepairMinutes == null
                ? repairS
                : minutes("--watchdog-repair", watchdogRepairMinutes));
    return new HotSystem(
        replicas,
        new Machine(mtbfS, repairS + times.rejoinS()),
        watchdogs,
        watchdog,
        commonPercent / PERCENT,
        times.failoverS());
  }

  private double minutes(String option, double value) {
    require(value > 0 && value <= MAX_MINUTES, option + " " + value, "above 0, a year at most");
    return value * MINUTE_S;
  }

  private double days(String option, double value) {
    require(value > 0 && value <= MAX_DAYS, option + " " + value, "above 0, 1,000 years at most");
    return value * DAY_S;
  }

  private DrillTimes drillTimes() {
    try {
      return DrillTimes.of(Files.readString(drill));
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "--drill " + drill + ": " + e.getMessage() + ": give what 'drill --json' wrote", e);
    } catch (IOException e) {
      throw new CommandException("--drill " + drill + " cannot be read: " + e, e);
    }
  }

  private void write(String picture) {
    try {
      Files.writeString(svg, picture);
    } catch (IOException e) {
      throw new CommandException("--svg " + svg + " cannot be written: " + e, e);
    }
  }

  private void require(boolean isInRange, String what, String range) {
    OptionChecks.require(spec, isInRange, what, range);
  }
}
