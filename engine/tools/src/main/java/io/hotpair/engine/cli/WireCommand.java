package io.hotpair.engine.cli;

import io.hotpair.engine.internal.operator.WireRequests;
import io.hotpair.engine.internal.protocol.identity.SpeakerIds;
import io.hotpair.engine.process.CommandException;
import io.hotpair.transport.Topology;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Raises the pair's version of the wire though processes are away. */
@Command(
    name = "wire",
    description = {
      "Raises the pair's version of the wire without processes that are gone for good. Run it where"
          + " the deciding watchdog runs, with its settings; the notice there names version and"
          + " processes.",
      "Once the pair has that version it does nothing."
    })
final class WireCommand extends WatchdogRequestCommand {
  @Parameters(
      index = "0",
      paramLabel = "VERSION",
      description = "As the notice names it, such as 5.")
  private int version;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "Which component is meant, with --system.")
  private String component;

  @Option(
      names = "--without",
      paramLabel = "PROCESS",
      split = ",",
      required = true,
      description = "Who is not waited for: ids of nodes and observers, watchdogs as watchdog-1.")
  private List<String> gone;

  @Override
  String ask(int seconds) {
    long without = 0;
    for (String process : gone) {
      without |= 1L << speakerId(process);
    }
    return new WireRequests(directoryOf(component)).ask(version, without, seconds);
  }

  private static int speakerId(String process) {
    boolean isNode =
        process.matches("[0-9]{1,2}") && Integer.parseInt(process) <= Topology.MAX_NODE_ID;
    int id = isNode ? Integer.parseInt(process) : SpeakerIds.watchdogOf(process);
    if (id < 0) {
      throw new CommandException(
          "'"
              + process
              + "' is no process: give a node's id, such as 1, or a watchdog, such as watchdog-1");
    }
    return id;
  }
}
