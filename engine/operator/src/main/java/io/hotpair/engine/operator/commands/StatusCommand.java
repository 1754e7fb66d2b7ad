package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.NodeNames;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.status.LinkBacklog;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.internal.watchdog.Drains;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.operator.console.ShownProcess;
import io.hotpair.engine.operator.console.SiteStatus;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.report.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the status of the processes that use a given directory. */
@Command(
    name = "status",
    description = {
      "Shows the roles, problems and notices of this host's processes. It finds every process that"
          + " uses the configured hotpair.dir, including embedded ones.",
      "It reads only shared memory. It sends nothing to the processes, and works while a disk is"
          + " stalled."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the cluster is fully redundant, or --check was not given",
      "1:no process is running with this hotpair.dir",
      "2:an option or a setting is invalid",
      "3:with --check: the cluster is not fully redundant, or a local process is degraded or has a critical notice"
    })
public final class StatusCommand extends Subcommand {
  private static final int NOT_REDUNDANT = 3;
  private static final double NS_PER_MS = 1e6;
  private static final String ROW = "  %-10s %-11s %9s %10s %13s %13s %9s %10s %10s %10s  %s%n";

  @Mixin private SettingsOptions options;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean isJson;

  @Option(
      names = "--check",
      description = "Exit with 3 if the cluster is not fully redundant, or a notice is critical.")
  private boolean isCheck;

  @Override
  public Integer call() throws Exception {
    List<ShownProcess> found = ShownProcess.of(options.onThisHost());
    if (found.isEmpty()) {
      throw new CommandException(
          "no process is running with "
              + (options.isOfSystem()
                  ? "this system's directories"
                  : "the directory " + ShownProcess.directoryOf(options.settings()))
              + " (hotpair.dir). Start one, or give the --config of the running process");
    }
    boolean isFullyRedundant = found.stream().allMatch(each -> each.state().troubles().isEmpty());
    List<String> drained =
        options.isOfSystem() ? Drains.of(options.watchdogDirectory()) : List.of();
    if (isJson) {
      Json all = new Json().put("whole", isFullyRedundant);
      all.put("processes", found.stream().map(ShownProcess::toJson).toList());
      if (options.isOfSystem()) {
        all.put("drained", drained);
      }
      out().println(all);
    } else {
      NodeNames names = options.nodeNames();
      found.forEach(each -> print(each, names));
      drained.forEach(host -> out().println("host " + host + " is drained: it gets no primaries"));
    }
    return isCheck && !isFullyRedundant ? NOT_REDUNDANT : 0;
  }

  private void print(ShownProcess shown, NodeNames names) {
    ProcessState state = shown.state();
    out().print(shown.name() + ", pid " + state.process().pid());
    if (!state.process().isAlive()) {
      out().println(": not running");
    } else if (state.isNode()) {
      printNode(state.own());
      state.links().forEach(this::printLink);
    } else {
      printWatchdog(state, names);
      SiteStatus.of(shown).ifPresent(sites -> out().println("  sites: " + sites.text()));
    }
    out().println("  build: " + state.process().build());
    if (state.isNode()) {
      out()
          .println(
              "  service: "
                  + Objects.toString(state.process().service(), "not reported by this build"));
    }
    shown.storageText().forEach(out()::println);
    state.troubles().forEach(trouble -> out().println("  DEGRADED: " + names.in(trouble)));
    state.process().notices().values().forEach(notice -> out().println("  NOTICE: " + notice));
  }

  private void printWatchdog(ProcessState state, NodeNames names) {
    NodeStatus own = state.own();
    printf(
        ": %sview %s, epoch %s, primary %s; view changes %d, suspicions %d (false %d), own stalls"
            + " %d, slowest register write %.1f ms; wire %s%n",
        own.value(CounterName.STANDBY) == 0 ? "" : "standby; ",
        shortForm(own, CounterName.VIEW_VERSION),
        shortForm(own, CounterName.EPOCH),
        own.known(CounterName.PRIMARY_NODE).isEmpty()
            ? "none"
            : "node " + names.of((int) own.value(CounterName.PRIMARY_NODE)),
        own.value(CounterName.VIEW_CHANGES),
        own.value(CounterName.SUSPICIONS),
        own.value(CounterName.FALSE_SUSPICIONS),
        own.value(CounterName.OWN_STALLS),
        own.value(CounterName.REGISTER_FSYNC_MAX_NS) / NS_PER_MS,
        plain(own, CounterName.WIRE_VERSION));
    printf(
        ROW,
        "node",
        "role",
        "version",
        "epoch",
        "appended",
        "applied",
        "lag",
        "silent ms",
        "longest ms",
        "timeout ms",
        "");
    for (Map.Entry<Integer, NodeStatus> each : state.nodes().entrySet()) {
      NodeStatus node = each.getValue();
      printf(
          ROW,
          names.of(each.getKey()),
          node.role(),
          shortForm(node, CounterName.VIEW_VERSION),
          shortForm(node, CounterName.EPOCH),
          grouped(node, CounterName.APPENDED),
          grouped(node, CounterName.APPLIED),
          grouped(node, CounterName.LAG),
          ms(node, CounterName.SILENT_NS),
          ms(node, CounterName.SILENCE_MAX_NS),
          ms(node, CounterName.TIMEOUT_NS),
          node.value(CounterName.SUSPECTED) == 0 ? "" : "SUSPECTED");
    }
  }

  private void printNode(NodeStatus own) {
    printf(
        ": %s in view %s, epoch %s (%s, rules version %d.%d); appended %s, committed %s, applied"
            + " %s, lag %s%s; watchdog %s%n",
        own.role(),
        shortForm(own, CounterName.VIEW_VERSION),
        shortForm(own, CounterName.EPOCH),
        own.state(),
        own.value(CounterName.HOTPAIR_RULES),
        own.value(CounterName.SERVICE_RULES),
        grouped(own, CounterName.APPENDED),
        grouped(own, CounterName.COMMITTED),
        grouped(own, CounterName.APPLIED),
        grouped(own, CounterName.LAG),
        warmth(own),
        own.known(CounterName.WATCHDOG_SILENT_NS).isEmpty()
            ? "never seen"
            : "seen " + ms(own, CounterName.WATCHDOG_SILENT_NS) + " ms ago");
  }

  private void printLink(String name, LinkBacklog link) {
    printf(
        "  link %s: lag %s, held outputs %s%n",
        name, grouped(link.lag()), grouped(link.heldOutputs()));
  }

  /** Returns an empty string for a node whose build does not report whether it is warm. */
  private static String warmth(NodeStatus own) {
    if (own.known(CounterName.WARM).isEmpty()) {
      return "";
    }
    return own.value(CounterName.WARM) == 1 ? "; warm" : "; not warm yet";
  }

  private static String plain(NodeStatus node, CounterName name) {
    return text(node.known(name), Long::toString);
  }

  private static String shortForm(NodeStatus node, CounterName name) {
    return text(node.known(name), ViewNumbers::format);
  }

  private static String grouped(NodeStatus node, CounterName name) {
    return grouped(node.known(name));
  }

  private static String grouped(OptionalLong number) {
    return text(number, value -> String.format(Locale.ROOT, "%,d", value));
  }

  private static String ms(NodeStatus node, CounterName name) {
    return text(node.known(name), ns -> String.format(Locale.ROOT, "%.1f", ns / NS_PER_MS));
  }

  private static String text(OptionalLong value, LongFunction<String> format) {
    return value.isPresent() ? format.apply(value.getAsLong()) : "-";
  }
}
