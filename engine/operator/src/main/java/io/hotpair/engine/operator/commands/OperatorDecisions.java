package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision.Kind;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

  /** The nodes whose acceptance was skipped. They may have operations that a forced node lacks. */
  private final Set<Integer> unaccepted = new HashSet<>();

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
   * for the node that it names. A decision that no longer applies is reported and skipped.
   */
  void carryOut(RunningWatchdog watchdog, Path directory, Lifetime lifetime, PrintWriter out)
      throws InterruptedException {
    for (OperatorDecision decision : all()) {
      out.println(outcome(watchdog, directory, lifetime, decision));
      out.flush();
    }
  }

  private String outcome(
      RunningWatchdog watchdog, Path directory, Lifetime lifetime, OperatorDecision decision)
      throws InterruptedException {
    if (decision.kind() == Kind.FORCE
        && unaccepted.stream().anyMatch(id -> id != decision.nodeId())) {
      return decision + " does nothing: another node was not accepted. See 'hotpair status'";
    }
    // The register does not remember this decision, which could later accept an old copy (I5).
    boolean needsMark =
        decision.kind() == Kind.ACCEPT && decision.version() == OperatorDecision.UNNAMED;
    Path mark = directory.resolve("accepted-" + decision.nodeId());
    if (needsMark && Files.exists(mark)) {
      unaccepted.add(decision.nodeId());
      return decision + " does nothing: it has been used before. Run 'hotpair accept' instead";
    }
    long startNs = System.nanoTime();
    do {
      try {
        String done = OperatorTexts.done(decision, watchdog.carryOut(decision).get());
        return needsMark ? done + create(mark) : done;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof SpentDecisionException) {
          if (decision.kind() == Kind.ACCEPT) {
            unaccepted.add(decision.nodeId());
          }
          return decision + " does nothing: " + e.getCause().getMessage();
        }
        boolean isHopeless = !(e.getCause() instanceof IllegalStateException);
        boolean isLate = System.nanoTime() - startNs > TIMEOUT_NS;
        if (isLate && decision.kind() == Kind.ACCEPT) {
          // The operator needs a running watchdog for the next remedy.
          unaccepted.add(decision.nodeId());
          return decision + " does nothing: " + e.getCause().getMessage();
        }
        if (isHopeless || isLate) {
          throw new CommandException(decision + ": " + e.getCause().getMessage(), e);
        }
      }
    } while (!lifetime.endsWithin(RETRY_MS));
    return decision + " was not carried out: the watchdog was stopped first";
  }

  /** Returns a warning, or an empty text. A full disk must not stop the watchdog. */
  private static String create(Path mark) {
    try {
      DurableFiles.replace(mark, "");
      return "";
    } catch (IOException e) {
      return "\nRemove this option before the next start, because its use cannot be recorded: " + e;
    }
  }
}
