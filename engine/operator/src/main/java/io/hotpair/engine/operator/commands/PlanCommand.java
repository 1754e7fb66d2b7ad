package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.operator.plan.DrillTimes;
import io.hotpair.engine.operator.plan.HotSystem;
import io.hotpair.engine.operator.plan.Machine;
import io.hotpair.engine.operator.plan.Plan;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Estimates the availability of a system. */
@Command(
    name = "plan",
    description =
        "Estimates a system's availability. Uses three models, and shows the causes of downtime and"
            + " the effect of one more replica. It starts no processes.",
    showDefaultValues = true)
public final class PlanCommand extends Subcommand {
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
      paramLabel = "N",
      description = "Number of components that must all be available.",
      defaultValue = "1")
  private int components;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Number of replicas per component. This is also the number of hosts, as each host runs"
              + " one replica of every component.",
      defaultValue = "2")
  private int replicas;

  @Option(
      names = "--system",
      paramLabel = "FILE",
      description = "Take the numbers of components and replicas from this system file.")
  private Path systemFile;

  @Option(
      names = "--probability",
      paramLabel = "P",
      description = "Probability that a host fails on a given day. 0.01 is once in 100 days.",
      defaultValue = "0.01")
  private double probability;

  @Option(
      names = "--repair",
      paramLabel = "MINUTES",
      description = "Time until a failed host is repaired or replaced.",
      defaultValue = "60")
  private double repairMinutes;

  @Option(
      names = "--watchdogs",
      paramLabel = "N",
      description =
          "Number of watchdogs, each on its own host. One is active, and the others are standbys.",
      defaultValue = "1")
  private int watchdogs;

  @Option(
      names = "--watchdog-mtbf",
      paramLabel = "DAYS",
      description =
          "Mean time between failures of a watchdog's host. Default: the same as for other hosts.")
  private Double watchdogMtbfDays;

  @Option(
      names = "--watchdog-repair",
      paramLabel = "MINUTES",
      description =
          "Time until a failed watchdog runs again. Default: the same as for other hosts.")
  private Double watchdogRepairMinutes;

  @Option(
      names = "--common",
      paramLabel = "PERCENT",
      description =
          "Percentage of failures that hit all hosts at once: power, network, or an operation that"
              + " no replica can apply. Typical values are 1 to 10.",
      defaultValue = "1")
  private double commonPercent;

  @Option(
      names = "--drill",
      paramLabel = "FILE",
      description =
          "Take the failover time and the rejoin time from the output of 'hotpair drill --json"
              + " FILE'. Default: 20 ms and 5 s.")
  private Path drill;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean isJson;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "Plot availability against the number of replicas and the repair time.")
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
    require(value > 0 && value <= MAX_MINUTES, option + " " + value, "above 0, and at most a year");
    return value * MINUTE_S;
  }

  private double days(String option, double value) {
    require(
        value > 0 && value <= MAX_DAYS, option + " " + value, "above 0, and at most 1,000 years");
    return value * DAY_S;
  }

  private DrillTimes drillTimes() {
    try {
      return DrillTimes.of(Files.readString(drill));
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "--drill "
              + drill
              + ": "
              + e.getMessage()
              + ". Give a file that 'hotpair drill --json' wrote",
          e);
    } catch (CharacterCodingException e) {
      throw new CommandException("--drill " + drill + " is not in UTF-8: save it as UTF-8", e);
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
