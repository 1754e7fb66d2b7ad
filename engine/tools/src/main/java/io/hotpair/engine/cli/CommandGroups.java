package io.hotpair.engine.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Groups the commands in {@code hotpair --help} by purpose. Each command is listed with the first
 * sentence of its description.
 */
final class CommandGroups {
  private static final int NAME_WIDTH = 12;

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Run a cluster",
              List.of("doctor", "node", "watchdog", "gateway", "feed", "key", "settings", "cache")),
          new Group("Monitor", List.of("status", "console", "follow")),
          new Group(
              "Maintain", List.of("move", "switch", "drain", "snapshot", "backup", "journal")),
          new Group(
              "Recover",
              List.of(
                  "promote",
                  "accept",
                  "restore",
                  "resume",
                  "skip",
                  "accept-loss",
                  "declare-rollback",
                  "accept-replay",
                  "rules",
                  "wire")),
          new Group("Test a service", List.of("dev", "check", "shadow", "load")),
          new Group(
              "Test and plan for failures",
              List.of("drill", "matrix", "soak", "simulate", "plan")));

  private record Group(String title, List<String> names) {}

  private CommandGroups() {}

  static void install(CommandLine command) {
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
  }

  private static String render(Help help) {
    Map<String, Help> unlisted = new LinkedHashMap<>(help.subcommands());
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      text.append(render(group, unlisted, help));
    }
    if (!unlisted.isEmpty()) {
      text.append(render(new Group("Other", List.copyOf(unlisted.keySet())), unlisted, help));
    }
    return text.toString();
  }

  /** Renders the group's commands, and removes them from {@code unlisted}. */
  private static String render(Group group, Map<String, Help> unlisted, Help help) {
    Help.TextTable table =
        Help.TextTable.forColumns(
            help.colorScheme(),
            new Help.Column(NAME_WIDTH, 2, Help.Column.Overflow.SPAN),
            new Help.Column(
                help.commandSpec().usageMessage().width() - NAME_WIDTH,
                0,
                Help.Column.Overflow.WRAP));
    for (String name : group.names()) {
      Help command = unlisted.remove(name);
      if (command != null) {
        table.addRowValues(name, firstSentence(command));
      }
    }
    return "\n" + group.title() + ":\n" + table;
  }

  private static String firstSentence(Help command) {
    return command.commandSpec().usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
  }
}
