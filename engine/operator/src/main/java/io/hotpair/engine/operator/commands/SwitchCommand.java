package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.NodeNames;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.internal.operator.SwitchRequests;
import io.hotpair.engine.internal.operator.SwitchRequests.Step;
import io.hotpair.engine.process.CommandException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the running watchdog for a site switch, and waits for its end. */
@Command(
    name = "switch",
    description = {
      "Makes the other site active, without loss. It shows the plan, and then carries it out. Run it on the active watchdog's host, with that watchdog's settings.",
      "The switch goes on if this command is interrupted. Repeat the command to wait again, or name the first site to reverse the switch."
    })
public final class SwitchCommand extends WatchdogRequestCommand {
  /** The watchdog reverses a switch after 10 s. This also allows for a takeover. */
  private static final long LIMIT_S = 60;

  @Parameters(
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "The component, with --system.")
  private @Nullable String component;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "SITE",
      description = "A site in hotpair.sites.")
  private String site = "";

  @Option(names = "--dry-run", description = "Only show the plan.")
  private boolean isDryRun;

  @Override
  String ask(int seconds) {
    SwitchRequests requests = new SwitchRequests(directoryOf(component));
    NodeNames names = options.nodeNames();
    try {
      if (isDryRun) {
        return names.in(requests.ask(Step.PLAN, site, seconds));
      }
      printLine(names.in(requests.ask(Step.BEGIN, site, seconds)));
      String active = awaitEnd(requests, seconds);
      if (!active.equals(site)) {
        throw new CommandException(
            "not switched: the switch was reversed, and "
                + active
                + " is active. Nothing is lost. Run 'hotpair status' on the hosts of "
                + site
                + " to see why their nodes did not join");
      }
      return "switched: " + site + " is active";
    } catch (NotDoneException e) {
      throw new CommandException(names.in(e.getMessage()), e);
    }
  }

  private String awaitEnd(SwitchRequests requests, int seconds) {
    long startNs = System.nanoTime();
    while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(LIMIT_S)) {
      String active;
      try {
        active = requests.ask(Step.ACTIVE, site, seconds); // each request takes a moment
      } catch (NotDoneException e) {
        throw new CommandException(
            "the outcome is unknown, because the watchdog no longer responds. The next active watchdog continues the switch. Check 'hotpair status'",
            e);
      }
      if (!active.isEmpty()) {
        return active;
      }
    }
    throw new CommandException(
        "the switch has not ended after " + LIMIT_S + " s. Check 'hotpair status'");
  }
}
