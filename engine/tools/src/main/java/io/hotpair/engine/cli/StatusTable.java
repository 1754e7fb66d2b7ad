package io.hotpair.engine.cli;

import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import java.io.PrintWriter;
import java.util.Locale;

/** A process's status for people. */
final class StatusTable {
  private static final double NS_PER_MS = 1e6;
  private static final String ROW = "  %-10s %-11s %7s %5s %13s %13s %9s %10s %10s %10s  %s%n";

  private final PrintWriter out;
  private final NodeNames names;

  StatusTable(PrintWriter out, NodeNames names) {
    this.out = out;
    this.names = names;
  }

  void print(String name, ProcessState state) {
    out.print(name + ", pid " + state.process().pid());
    if (!state.process().isAlive()) {
      out.println(": ended");
    } else if (state.isNode()) {
      printNode(state.own());
    } else {
      printWatchdog(state);
    }
  }

  /** What an operator should know of, and the nodes by the names that they have here. */
  void printTroubles(ProcessState state) {
    state.troubles().forEach(trouble -> out.println("  NOT WHOLE: " + names.in(trouble)));
    state.process().notices().values().forEach(notice -> out.println("  NOTE: " + notice));
  }

  private void printWatchdog(ProcessState state) {
    NodeStatus own = state.own();
    out.printf(
        Locale.ROOT,
        ": %sview %d, epoch %d, primary %s; view changes %d, suspicions %d (false %d),"
            + " own stalls %d, slowest register write %.1f ms; wire %d%n",
        own.value("stands by") == 0 ? "" : "stands by, as another one decides; ",
        own.value("version"),
        own.value("epoch"),
        own.value("primary node") < 0
            ? "none"
            : "node " + names.of((int) own.value("primary node")),
        own.value("view changes"),
        own.value("suspicions"),
        own.value("false suspicions"),
        own.value("own stalls"),
        own.value("register force max ns") / NS_PER_MS,
        own.value("wire version"));
    out.printf(
        Locale.ROOT,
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
    state
        .nodes()
        .forEach(
            (id, node) ->
                out.printf(
                    Locale.ROOT,
                    ROW,
                    names.of(id),
                    node.role(),
                    node.value("version"),
                    node.value("epoch"),
                    grouped(node, "held"),
                    grouped(node, "applied"),
                    grouped(node, "lag"),
                    ms(node, "silent ns"),
                    ms(node, "silence max ns"),
                    ms(node, "patience ns"),
                    node.value("suspected") == 0 ? "" : "SUSPECTED"));
  }

  private void printNode(NodeStatus own) {
    out.printf(
        Locale.ROOT,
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
        own.value("watchdog silent ns") == Long.MAX_VALUE
            ? "never heard"
            : "heard " + ms(own, "watchdog silent ns") + " ms ago");
  }

  private static String grouped(NodeStatus node, String name) {
    return String.format(Locale.ROOT, "%,d", node.value(name));
  }

  private static String ms(NodeStatus node, String name) {
    Long ns = node.counters().get(name);
    return ns == null || ns == Long.MAX_VALUE
        ? "-"
        : String.format(Locale.ROOT, "%.1f", ns / NS_PER_MS);
  }
}
