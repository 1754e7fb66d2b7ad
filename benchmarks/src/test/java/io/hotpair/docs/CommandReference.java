package io.hotpair.docs;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Renders the help of all commands. Options that many commands share are described once, and those
 * commands link to them. The compatibility check follows these links.
 */
final class CommandReference {
  private static final int HELP_WIDTH = 110;

  /** An option in a help text, with all lines of its description. */
  private static final Pattern OPTION =
      Pattern.compile("(?m)^  (?:-\\w, |    )(--[\\w-]+).*\n(?: {10,}.*\n)*");

  private static final Pattern STANDARD = Pattern.compile("--(help|version)");

  private record Group(String name, List<String> options) {
    static Group of(String name, CommandLine example, Predicate<String> isShared) {
      return new Group(
          name,
          OPTION
              .matcher(helpOf(example))
              .results()
              .filter(option -> isShared.test(option.group(1)))
              .map(MatchResult::group)
              .toList());
    }

    /** Compares the descriptions too, because an option's default can depend on the command. */
    boolean isIn(String help) {
      List<String> own = OPTION.matcher(help).results().map(it -> squeezed(it.group())).toList();
      return options.stream().map(Group::squeezed).allMatch(own::contains);
    }

    String removeFrom(String help) {
      List<String> shared = options.stream().map(Group::squeezed).toList();
      return OPTION
          .matcher(help)
          .replaceAll(it ->
              shared.contains(squeezed(it.group())) ? "" : Matcher.quoteReplacement(it.group()));
    }

    private static String squeezed(String text) {
      return text.replaceAll("\\s+", "");
    }
  }

  private final StringBuilder page = new StringBuilder();
  private final Group standard;
  private final List<Group> groups;

  private CommandReference(CommandLine hotpair, CommandLine bench) {
    standard = Group.of("Standard", hotpair, STANDARD.asMatchPredicate());
    groups =
        List.of(
            Group.of(
                "Cluster",
                hotpair.getSubcommands().get("accept"),
                name -> name.matches("--(config|component|host|system)")),
            Group.of(
                "Benchmark",
                bench.getSubcommands().get("latency"),
                STANDARD.asMatchPredicate().or("--rate"::equals).negate()));
  }

  static String of(CommandLine hotpair, CommandLine bench) {
    CommandReference reference = new CommandReference(hotpair, bench);
    reference.appendCommand(hotpair);
    reference.appendCommand(bench);
    reference.appendGroup(reference.standard);
    reference.groups.forEach(reference::appendGroup);
    return reference.page.toString();
  }

  private void appendCommand(CommandLine command) {
    String help = standard.removeFrom(helpOf(command));
    StringBuilder links = new StringBuilder();
    for (Group group : groups) {
      if (group.isIn(help)) {
        help = group.removeFrom(help);
        String name = group.name().toLowerCase(Locale.ROOT);
        links.append("\nSee also the [%s options](#%s-options).\n".formatted(name, name));
      }
    }
    appendSection(command.getCommandSpec().qualifiedName(), help);
    page.append(links);
    command.getSubcommands().values().stream()
        .distinct()
        .filter(each -> !each.getCommandSpec().usageMessage().hidden())
        .sorted(Comparator.comparing(CommandLine::getCommandName))
        .forEach(this::appendCommand);
  }

  private void appendGroup(Group group) {
    appendSection(group.name() + " options", String.join("", group.options()));
  }

  private void appendSection(String heading, String text) {
    page.append("\n## ").append(heading).append("\n\n```text\n").append(text).append("```\n");
  }

  private static String helpOf(CommandLine command) {
    return command.setUsageHelpWidth(HELP_WIDTH).getUsageMessage(Ansi.OFF).replaceAll(" +\n", "\n");
  }
}
