package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.NodeNames;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the running watchdog for a switchover. */
@Command(
    name = "move",
    description =
        "Switches over to another primary, for example before a reboot. Run it on the active "
            + "watchdog's host, with that watchdog's settings. Nothing is lost, even if a process "
            + "fails during the switchover.")
public final class MoveCommand extends WatchdogRequestCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "The component, with --system.")
  private String moved;

  @ArgGroup(multiplicity = "1")
  private Which which;

  /** The mutually exclusive options that select the node. */
  private static final class Which {
    @Option(
        names = "--to",
        paramLabel = "NODE",
        description = "The new primary; with --system, its host.")
    private String to;

    @Option(
        names = "--from",
        paramLabel = "NODE",
        description = "The current primary, which becomes a hot standby.")
    private String from;
  }

  @Override
  String ask(int seconds) {
    Path directory = directoryOf(moved);
    int from = nodeId(which.from);
    int to = nodeId(which.to);
    NodeNames names = options.nodeNames();
    try {
      return names.in(new MoveRequests(directory).ask(from, to, seconds));
    } catch (NotDoneException e) {
      throw new CommandException(names.in(e.getMessage()), e);
    }
  }

  private int nodeId(String node) {
    return node == null ? MoveRequests.ANY : options.nodeId(node);
  }
}
