package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.NodeNames;
import io.hotpair.engine.internal.operator.DecisionRequests;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.process.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * Base class for commands that can lose data. Shows the watchdog's plan, and asks for confirmation.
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
  abstract List<String> nodes();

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
    if (!isInputATerminal()) {
      throw new CommandException(
          "nothing was changed, because there is no terminal to ask for confirmation. To proceed,"
              + " repeat the command with "
              + (nodes().isEmpty() ? nodeOption(plan, names) : "")
              + "--yes "
              + version);
    }
    printf("Type 'yes' to proceed in view %s: ", version);
    String answer = readLine();
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new CommandException("not confirmed. Nothing was changed");
    }
    return plan.version();
  }

  private static boolean isInputATerminal() {
    try {
      String input = Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString();
      return input.matches("/dev/(pts|tty|console).*");
    } catch (IOException | UnsupportedOperationException e) {
      return Objects.nonNull(System.console()); // There is no /proc on this system.
    }
  }

  private static String readLine() {
    try {
      return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .readLine();
    } catch (IOException e) {
      throw new CommandException("cannot read the confirmation: " + e + ". Nothing was changed", e);
    }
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
