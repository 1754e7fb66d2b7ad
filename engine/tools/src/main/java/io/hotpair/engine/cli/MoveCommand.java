package io.hotpair.engine.cli;

import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has another node be primary while both live. */
@Command(
    name = "move",
    description =
        "Makes another node primary while all live, as before a reboot of a host. Run it where the"
            + " watchdog runs, with its settings. Nothing is lost, whatever happens meanwhile.")
final class MoveCommand extends WatchdogRequestCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "Which component is meant, with --system.")
  private String moved;

  @ArgGroup(multiplicity = "1")
  private Which which;

  /** Which node. */
  private static final class Which {
    @Option(
        names = "--to",
        paramLabel = "NODE",
        description = "The node that is to be primary; with --system, its host.")
    private String to;

    @Option(
        names = "--from",
        paramLabel = "NODE",
        description = "The node that is to be free for other things; it stays hot until stopped.")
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
