package io.hotpair.engine.cli;

import io.hotpair.engine.console.ShownProcess;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.watchdog.Drains;
import io.hotpair.engine.process.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows how the processes of one directory are. */
@Command(
    name = "status",
    description = {
      "Shows how the processes are that run on this host with the settings' hotpair.dir, whichever"
          + " program they run in, and why the pair is not whole, if it is not.",
      "It only reads their counters and what they note as refused or degraded; it never speaks to"
          + " them, and waits for no disk that hangs."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:all is well, or --check was not given",
      "1:nothing could be read, as no process runs with the directory",
      "2:an option or a setting is wrong",
      "3:with --check: the pair is not whole"
    })
final class StatusCommand extends Subcommand {
  private static final int NOT_WHOLE = 3;
  private static final double NS_PER_MS = 1e6;
  private static final String ROW = "  %-10s %-11s %7s %5s %13s %13s %9s %10s %10s %10s  %s%n";

  @Mixin private SettingsOptions options;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean isJson;

  @Option(
      names = "--check",
      description = "End with 3 while the pair is not whole: for scripts and monitoring.")
  private boolean isCheck;

  @Override
  public Integer call() throws Exception {
    List<ShownProcess> found = ShownProcess.of(options.onThisHost());
    if (found.isEmpty()) {
      throw new CommandException(
          "no process of Hotpair runs with "
              + (options.isOfSystem()
                  ? "this system's directories"
                  : "the directory " + ShownProcess.directoryOf(options.settings()))
              + " (hotpair.dir): start one, or give the --config that it runs with");
    }
    boolean isWhole = found.stream().allMatch(each -> each.state().troubles().isEmpty());
    List<String> drained =
        options.isOfSystem() ? Drains.of(options.watchdogDirectory()) : List.of();
    if (isJson) {
      Map<String, Object> all = new LinkedHashMap<>();
      all.put("whole", isWhole);
      all.put("processes", found.stream().map(ShownProcess::toJson).toList());
      if (options.isOfSystem()) {
        all.put("drained", drained);
      }
      out().println(JsonText.of(all));
    } else {
      NodeNames names = options.nodeNames();
      found.forEach(each -> print(each, names));
      drained.forEach(host -> out().println("host " + host + " is drained: it carries no primary"));
    }
    return isCheck && !isWhole ? NOT_WHOLE : 0;
  }

  private void print(ShownProcess shown, NodeNames names) {
    ProcessState state = shown.state();
    out().print(shown.name() + ", pid " + state.process().pid());
    if (!state.process().isAlive()) {
      out().println(": ended");
    } else if (state.isNode()) {
      printNode(state.own());
    } else {
      printWatchdog(state, names);
    }
    shown.storageText().forEach(out()::println);
    state.troubles().forEach(trouble -> out().println("  NOT WHOLE: " + names.in(trouble)));
    state.process().notices().values().forEach(notice -> out().println("  NOTE: " + notice));
  }

  private void printWatchdog(ProcessState state, NodeNames names) {
    NodeStatus own = state.own();
    printf(
        ": %sview %d, epoch %d, primary %s; view changes %d, suspicions %d (false %d),"
            + " own stalls %d, slowest register write %.1f ms; wire %s%n",
        own.value("stands by") == 0 ? "" : "stands by, as another one decides; ",
        own.value("version"),
        own.value("epoch"),
        own.known("primary node").isEmpty()
            ? "none"
            : "node " + names.of((int) own.value("primary node")),
        own.value("view changes"),
        own.value("suspicions"),
        own.value("false suspicions"),
        own.value("own stalls"),
        own.value("register force max ns") / NS_PER_MS,
        plain(own, "wire version"));
    printf(
        ROW,
        "node",
        "role",
        "version",
        "epoch",
        "held",
        "applied",
        "lag",
        "silent ms",
        "longest",
        "patience",
        "");
    for (Map.Entry<Integer, NodeStatus> each : state.nodes().entrySet()) {
      NodeStatus node = each.getValue();
      printf(
          ROW,
          names.of(each.getKey()),
          node.role(),
          plain(node, "version"),
          plain(node, "epoch"),
          grouped(node, "held"),
          grouped(node, "applied"),
          grouped(node, "lag"),
          ms(node, "silent ns"),
          ms(node, "silence max ns"),
          ms(node, "patience ns"),
          node.value("suspected") == 0 ? "" : "SUSPECTED");
    }
  }

  private void printNode(NodeStatus own) {
    printf(
        ": %s in view %d, epoch %d (%s, by rules %d of Hotpair and %d of the service);"
            + " held %s, committed %s, applied %s, lag %s; watchdog %s%n",
        own.role(),
        own.value("version"),
        own.value("epoch"),
        own.state(),
        own.value("rules of hotpair"),
        own.value("rules of the service"),
        grouped(own, "held"),
        grouped(own, "committed"),
        grouped(own, "applied"),
        grouped(own, "lag"),
        own.known("watchdog silent ns").isEmpty()
            ? "never heard"
            : "heard " + ms(own, "watchdog silent ns") + " ms ago");
  }

  private static String plain(NodeStatus node, String name) {
    return text(node, name, Long::toString);
  }

  private static String grouped(NodeStatus node, String name) {
    return text(node, name, value -> String.format(Locale.ROOT, "%,d", value));
  }

  private static String ms(NodeStatus node, String name) {
    return text(node, name, ns -> String.format(Locale.ROOT, "%.1f", ns / NS_PER_MS));
  }

  private static String text(NodeStatus node, String name, LongFunction<String> format) {
    OptionalLong value = node.known(name);
    return value.isPresent() ? format.apply(value.getAsLong()) : "-";
  }
}
