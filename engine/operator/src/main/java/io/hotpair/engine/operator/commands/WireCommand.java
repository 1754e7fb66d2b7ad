package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.WireRequests;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.process.CommandException;
import io.hotpair.transport.channel.Topology;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Raises the cluster's wire protocol version without waiting for lost processes. */
@Command(
    name = "wire",
    description = {
      "Excludes permanently lost processes from a wire protocol upgrade, so that the "
          + "upgrade can finish. Run it on the active watchdog's host, with the watchdog's "
          + "settings. The notice WIRE_UPGRADE_PENDING has the exact command.",
      "The command does nothing if the cluster already uses that version."
    })
public final class WireCommand extends WatchdogRequestCommand {
  @Parameters(
      index = "0",
      paramLabel = "VERSION",
      description = "The new version, as in the notice, such as 5.")
  private int version;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "The component to use, with --system.")
  private String component;

  @Option(
      names = "--without",
      paramLabel = "PROCESS",
      split = ",",
      required = true,
      description = "The lost processes: ids of nodes and observers, and watchdogs as watchdog-1.")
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
    int id = isNode ? Integer.parseInt(process) : ProcessIds.watchdogOf(process);
    if (id < 0) {
      throw new CommandException(
          "'"
              + process
              + "' is not a process. Give a node id, such as 1, or a watchdog, such as watchdog-1");
    }
    return id;
  }
}
