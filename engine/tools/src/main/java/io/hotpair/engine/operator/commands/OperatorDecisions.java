package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision.Kind;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Lifetime;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The decisions that an operator can pass to {@code hotpair watchdog} as options. */
final class OperatorDecisions {
  private static final long RETRY_MS = 100;
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  @Option(
      names = "--force",
      paramLabel = "NODE[@VERSION]",
      converter = NodeAtVersion.class,
      description =
          "Force this node to become primary once it is running. Committed operations that "
              + "only other nodes have are LOST. The option takes effect only once. With "
              + "@VERSION, it applies only to the view with that version. Without @VERSION, it "
              + "applies only while the watchdog is blocked. 'hotpair promote' does the same "
              + "without a restart.")
  private NodeAtVersion forced;

  @Option(
      names = "--accept",
      paramLabel = "NODE[@VERSION]",
      converter = NodeAtVersion.class,
      description =
          "Confirm that this node's directory has moved. Give the option once for each node"
              + " that has moved. Each confirmation takes effect only once, and @VERSION limits "
              + "it to the view with that version. 'hotpair accept' does the same without a "
              + "restart.")
  private List<NodeAtVersion> accepted = List.of();

  @Option(
      names = "--accept-register",
      paramLabel = "VERSION",
      converter = DecisionCommand.VersionConverter.class,
      description =
          "Confirm that the register has moved and that its previous watchdog is stopped. "
              + "Counts for this view version only. 'hotpair accept' does the same without a restart.")
  private Long acceptedRegister;

  /**
   * The argument of an option such as {@code --force NODE@VERSION}: a node id, and the view version
   * to which the decision applies.
   */
  private record NodeAtVersion(int nodeId, long version) implements ITypeConverter<NodeAtVersion> {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,2})(?:@(.+))?");

    @SuppressWarnings("unused") // picocli creates the converter with this constructor
    private NodeAtVersion() {
      this(-1, OperatorDecision.UNNAMED);
    }

    @Override
    public NodeAtVersion convert(String value) {
      Matcher matcher = FORM.matcher(value);
      if (!matcher.matches()) {
        throw new TypeConversionException(
            "'" + value + "' must be a node's id, or the id and a version, like 1 or 1@57");
      }
      String version = matcher.group(2);
      return new NodeAtVersion(
          Integer.parseInt(matcher.group(1)),
          version == null
              ? OperatorDecision.UNNAMED
              : new DecisionCommand.VersionConverter().convert(version));
    }
  }

  /** Returns whether any decision was given. */
  boolean areAny() {
    return !all().isEmpty();
  }

  private List<OperatorDecision> all() {
    List<OperatorDecision> decisions = new ArrayList<>();
    if (acceptedRegister != null) {
      decisions.add(new OperatorDecision(Kind.ACCEPT_REGISTER, -1, acceptedRegister));
    }
    for (NodeAtVersion each : accepted) {
      decisions.add(new OperatorDecision(Kind.ACCEPT, each.nodeId(), each.version()));
    }
    if (forced != null) {
      decisions.add(new OperatorDecision(Kind.FORCE, forced.nodeId(), forced.version()));
    }
    return decisions;
  }

  /**
   * Executes the decisions, unless the process is stopped first. Each decision waits up to a minute
   * for the node that it names. A decision that no longer applies is reported and skipped, so it
   * can safely remain in a start script.
   */
  void carryOut(RunningWatchdog watchdog, Lifetime lifetime, PrintWriter out)
      throws InterruptedException {
    for (OperatorDecision decision : all()) {
      out.println(outcome(watchdog, lifetime, decision));
      out.flush();
    }
  }

  private static String outcome(
      RunningWatchdog watchdog, Lifetime lifetime, OperatorDecision decision)
      throws InterruptedException {
    long startNs = System.nanoTime();
    do {
      try {
        return OperatorTexts.done(decision, watchdog.carryOut(decision).get());
      } catch (ExecutionException e) {
        if (e.getCause() instanceof SpentDecisionException) {
          return decision + " does nothing: " + e.getCause().getMessage();
        }
        boolean isHopeless = !(e.getCause() instanceof IllegalStateException);
        if (isHopeless || System.nanoTime() - startNs > TIMEOUT_NS) {
          throw new CommandException(decision + ": " + e.getCause().getMessage(), e);
        }
      }
    } while (!lifetime.endsWithin(RETRY_MS));
    return decision + " was not carried out: the watchdog was stopped first";
  }
}
