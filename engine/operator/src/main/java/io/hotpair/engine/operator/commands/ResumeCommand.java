package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.operator.LinkRequests;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves the position of a stopped link. */
@Command(
    name = "resume",
    description = {
      "Makes a stopped link continue after another output. This can SKIP outputs, or apply their"
          + " effects twice. The command shows its plan and asks for confirmation.",
      "Run it on the host of the target's primary, with that node's settings. The source must be"
          + " running."
    })
public final class ResumeCommand extends Subcommand {
  private static final long MAX_NUMBER = 999_999_999_999_999_999L;

  @Mixin private SettingsOptions options;

  @Parameters(
      paramLabel = "SOURCE.STREAM",
      description = "The link, as in the notice LINK_STOPPED.")
  private String source;

  @Option(
      names = "--after",
      paramLabel = "N",
      description =
          "Continue after this output of the source. Default: the position that loses the least.")
  private Long after;

  @Option(
      names = "--yes",
      paramLabel = "PLAN",
      description =
          "Do not ask for confirmation, but carry out this plan, if it is the last one and the link has"
              + " not moved since. A run without this option shows the plan's number.")
  private Long planId;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "Seconds to wait for the node (default: ${DEFAULT-VALUE}).",
      defaultValue = "20")
  private int seconds;

  @Override
  public Integer call() {
    OptionChecks.require(
        spec,
        after == null || (after >= 0 && after <= MAX_NUMBER),
        "--after " + after,
        "an output's number, or 0");
    LinkRequests requests = new LinkRequests(directory());
    long id = planId == null ? plan(requests) : planId;
    printLine(requests.confirm(source, id, position(), seconds));
    return 0;
  }

  private long position() {
    return after == null ? LinkFeeds.SUGGESTED : after;
  }

  /** A node without links serves no requests, so it could not name this mistake. */
  private void requireLinks(String component) {
    if (options.system().linksTo(component).isEmpty()) {
      throw new CommandException(
          "no link leads into the component '"
              + component
              + "'. Give the link's target with --component");
    }
  }

  /** Shows a plan, and returns its id if the operator confirms it. */
  private long plan(LinkRequests requests) {
    LinkRequests.Plan plan = requests.plan(source, position(), seconds);
    printLine(plan.text());
    Confirmation.require(out(), "Type 'yes' to proceed: ", "--yes " + plan.id());
    return plan.id();
  }

  private Path directory() {
    Path directory = Path.of(options.nodeSettings().get(Setting.DIR));
    if (options.isOfSystem()) {
      options.component().ifPresent(this::requireLinks);
    }
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          directory
              + " does not exist. Run this on the host of the target's primary, with that node's settings");
    }
    return directory;
  }
}
