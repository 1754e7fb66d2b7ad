package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.NodeNames;
import io.hotpair.engine.internal.operator.DecisionRequests;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * Base class for commands about lost data. Shows the watchdog's plan, and asks for confirmation.
 */
abstract class DecisionCommand extends WatchdogRequestCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "The component, with --system.")
  private String component;

  @Option(
      names = "--yes",
      paramLabel = "VERSION",
      converter = VersionConverter.class,
      description =
          "Do not ask for confirmation, but act only if this is the current view version. A run"
              + " without this option shows the version.")
  private Long confirmedVersion;

  abstract DecisionRequests requests(Path directory);

  /** Returns the nodes that the operator named, or an empty list to let the watchdog choose. */
  List<String> nodes() {
    return List.of();
  }

  @Override
  final String ask(int seconds) {
    DecisionRequests requests = requests(directoryOf(component));
    NodeNames names = options.nodeNames();
    long nodes = 0;
    for (String node : nodes()) {
      nodes |= 1L << options.nodeId(node);
    }
    try {
      DecisionRequests.Plan plan =
          confirmedVersion == null
              ? requests.plan(nodes, seconds)
              : requests.repeatPlan(nodes, confirmedVersion, seconds);
      printLine(names.in(plan.text()));
      long version = confirmedVersion != null ? confirmedVersion : prompt(plan, names);
      return names.in(requests.confirm(plan.nodes(), version, seconds));
    } catch (NotDoneException e) {
      throw new CommandException(names.in(e.getMessage()), e);
    }
  }

  /** Asks the operator for confirmation, and returns the confirmed view version. */
  private long prompt(DecisionRequests.Plan plan, NodeNames names) {
    String version = ViewNumbers.format(plan.version());
    String options = (nodes().isEmpty() ? nodeOption(plan, names) : "") + "--yes " + version;
    Confirmation.require(out(), "Type 'yes' to proceed in view " + version + ": ", options);
    return plan.version();
  }

  private static String nodeOption(DecisionRequests.Plan plan, NodeNames names) {
    return plan.nodes() == 0
        ? ""
        : IntStream.range(0, Long.SIZE)
            .filter(id -> ((plan.nodes() >>> id) & 1) != 0)
            .mapToObj(id -> names.hosts().isEmpty() ? Integer.toString(id) : names.hosts().get(id))
            .collect(Collectors.joining(",", "--node ", " "));
  }

  /** Reads a view version in its short or its decimal form. */
  static final class VersionConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      try {
        return ViewNumbers.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
