package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.operator.RulesRequests;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Activates a newer rules version without waiting for lost nodes. */
@Command(
    name = "rules",
    description = {
      "Excludes permanently lost nodes from a service upgrade, so that the upgrade can "
          + "finish. Run it on the primary's host, with the primary's settings. The notice "
          + "SERVICE_UPGRADE_PENDING has the exact command.",
      "After that, the older build can no longer join. The command does nothing if the version is"
          + " already in effect."
    })
public final class RulesCommand extends Subcommand {
  private static final Pattern VERSIONS = Pattern.compile("([0-9]{1,6})\\.([0-9]{1,9})");

  @Mixin private SettingsOptions options;

  @Parameters(
      paramLabel = "RULES",
      description = "The new rules version, as in the notice, such as 9.2.")
  private String rules;

  @Option(
      names = "--without",
      paramLabel = "NODE",
      split = ",",
      required = true,
      description = "Ids of the lost nodes.")
  private List<String> gone;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "Seconds to wait for the node (default: ${DEFAULT-VALUE}).",
      defaultValue = "10")
  private int seconds;

  @Override
  public Integer call() {
    Matcher versions = VERSIONS.matcher(rules);
    if (!versions.matches()) {
      throw new CommandException("'" + rules + "' is not a rules version such as 9.2");
    }
    RuleVersions next =
        new RuleVersions(Integer.parseInt(versions.group(1)), Integer.parseInt(versions.group(2)));
    Path directory = Path.of(options.nodeSettings().get(Setting.DIR));
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          directory
              + " does not exist. Run this on the primary's host, with the primary's settings");
    }
    long without = 0;
    for (String node : gone) {
      without |= 1L << options.nodeId(node);
    }
    out().println(new RulesRequests(directory).ask(next, without, seconds));
    return 0;
  }
}
