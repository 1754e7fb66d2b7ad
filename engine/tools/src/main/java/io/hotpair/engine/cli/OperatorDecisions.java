package io.hotpair.engine.cli;

import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision.Kind;
import io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Lifetime;
import io.hotpair.engine.protocol.View;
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

/** What an operator may decide with {@code watchdog}, and how it is carried out. */
final class OperatorDecisions {
  private static final long RETRY_MS = 100;
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

  @Option(
      names = "--force",
      paramLabel = "NODE[@VERSION]",
      converter = About.class,
      description =
          "Make this node primary alone as soon as it is heard, although members of the last view"
              + " are missing. What was answered, and only they hold, is lost for good: only for"
              + " when they will never come back. It counts once: for the register's version that"
              + " it names, or while the watchdog waits for just that.")
  private About forced;

  @Option(
      names = "--accept",
      paramLabel = "NODE[@VERSION]",
      converter = About.class,
      description =
          "The process that waits to be let in as this node has the directory that served, in"
              + " another place: a volume that moved to another host. Counts once, as --force. May"
              + " be said for several nodes.")
  private List<About> accepted = List.of();

  @Option(
      names = "--accept-register",
      paramLabel = "VERSION",
      description =
          "This register, which was copied or moved, is the one from now on, and the watchdog that"
              + " had it before is stopped. Counts for this version only.")
  private Long acceptedRegister;

  /** A node, and the version for which a decision about it was made. */
  private record About(int nodeId, long version) implements ITypeConverter<About> {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,2})(?:@([0-9]{1,18}))?");

    @SuppressWarnings("unused") // picocli makes the converter with it
    private About() {
      this(-1, OperatorDecision.UNNAMED);
    }

    @Override
    public About convert(String value) {
      Matcher matcher = FORM.matcher(value);
      if (!matcher.matches()) {
        throw new TypeConversionException(
            "'" + value + "' must be a node's id, or the id and a version, like 1 or 1@57");
      }
      String version = matcher.group(2);
      return new About(
          Integer.parseInt(matcher.group(1)),
          version == null ? OperatorDecision.UNNAMED : Long.parseLong(version));
    }
  }

  /** Whether anything was decided. */
  boolean areAny() {
    return !all().isEmpty();
  }

  private List<OperatorDecision> all() {
    List<OperatorDecision> decisions = new ArrayList<>();
    if (acceptedRegister != null) {
      decisions.add(new OperatorDecision(Kind.ACCEPT_REGISTER, -1, acceptedRegister));
    }
    for (About each : accepted) {
      decisions.add(new OperatorDecision(Kind.ACCEPT, each.nodeId(), each.version()));
    }
    if (forced != null) {
      decisions.add(new OperatorDecision(Kind.FORCE, forced.nodeId(), forced.version()));
    }
    return decisions;
  }

  /**
   * Carries out what was decided, if anything was, unless the process is to end before. A decision
   * that counts no longer is said and left alone, so that a start script may go on containing it. A
   * node must be heard within a minute.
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
        return describe(decision, watchdog.carryOut(decision).get());
      } catch (ExecutionException e) {
        if (e.getCause() instanceof SpentDecisionException) {
          return decision + " does nothing: " + e.getCause().getMessage();
        }
        boolean isHopeless = !(e.getCause() instanceof IllegalStateException);
        if (isHopeless || System.nanoTime() - startNs > PATIENCE_NS) {
          throw new CommandException(decision + ": " + e.getCause().getMessage(), e);
        }
      }
    } while (!lifetime.endsWithin(RETRY_MS));
    return decision + " was not carried out: this watchdog was told to end before it could be";
  }

  private static String describe(OperatorDecision decision, View view) {
    return switch (decision.kind()) {
      case FORCE ->
          "WARNING: node "
              + decision.nodeId()
              + " was forced, and is primary alone in view "
              + view.version()
              + ", epoch "
              + view.epoch()
              + ". Operations that were answered, but that only other nodes hold, are LOST for"
              + " good, and clients that saw those answers are not told. A node that comes back"
              + " later has its journal cut to this node's. What may be lost is in the event log,"
              + " as 'forced'.";
      case ACCEPT ->
          "accepted: the process that waits as node "
              + decision.nodeId()
              + " counts as the one that served in view "
              + view.version()
              + ". The pair goes on with what its members' directories hold: of copies, without what"
              + " was answered after they were made";
      case ACCEPT_REGISTER ->
          "accepted: this register, at version "
              + view.version()
              + "; it decides again once every member of the view has heard so";
    };
  }
}
