package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.operator.RulesRequests;
import io.hotpair.engine.internal.protocol.RuleVersions;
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

/** Puts newer rules in force though nodes are away. */
@Command(
    name = "rules",
    description = {
      "Puts the rules of a newer build in force without nodes that are gone for good. Run it where"
          + " the primary runs, with its settings; the notice there names rules and nodes.",
      "An older build is not let in any more. Once the rules are in force it does nothing."
    })
final class RulesCommand extends Subcommand {
  private static final Pattern VERSIONS = Pattern.compile("([0-9]{1,6})\\.([0-9]{1,9})");

  @Mixin private SettingsOptions options;

  @Parameters(paramLabel = "RULES", description = "As the notice names them, such as 6.2.")
  private String rules;

  @Option(
      names = "--without",
      paramLabel = "NODE",
      split = ",",
      required = true,
      description = "Nodes that are not waited for.")
  private List<String> gone;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait for the node, ${DEFAULT-VALUE} by default.",
      defaultValue = "10")
  private int seconds;

  @Override
  public Integer call() {
    Matcher versions = VERSIONS.matcher(rules);
    if (!versions.matches()) {
      throw new CommandException("'" + rules + "' is no version of the rules, such as 6.2");
    }
    RuleVersions next =
        new RuleVersions(Integer.parseInt(versions.group(1)), Integer.parseInt(versions.group(2)));
    Path directory = Path.of(options.nodeSettings().get(Setting.DIR));
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          directory + " is missing: give the settings of the primary, on its host");
    }
    long without = 0;
    for (String node : gone) {
      without |= 1L << options.nodeId(node);
    }
    out().println(new RulesRequests(directory).ask(next, without, seconds));
    return 0;
  }
}
