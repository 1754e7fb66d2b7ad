package io.hotpair.compatibility;

import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.operator.console.Metric;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The commands, options, settings and metrics on which scripts rely. */
final class Names {
  private static final Pattern OPTION = Pattern.compile("(?m)^ {2,6}(?:(-\\w), )?(--[\\w-]+)");
  private static final Pattern KEY = Pattern.compile("(?m)^\\| `(hotpair[._][\\w.]+)`");

  private Names() {}

  /** Reads a release's generated reference. */
  static Set<String> documentedBy(Release release) {
    Set<String> names = new TreeSet<>();
    for (String section : release.page("commands.md").split("\n## ", -1)) {
      String command = section.lines().findFirst().orElse("");
      for (MatchResult option : OPTION.matcher(section).results().toList()) {
        Stream.of(option.group(1), option.group(2))
            .filter(Objects::nonNull)
            .forEach(name -> names.add(command + " " + name));
      }
    }
    KEY.matcher(release.page("settings.md") + release.page("metrics.md"))
        .results()
        .forEach(key -> names.add(key.group(1)));
    return names;
  }

  /** Asks this build's code, which also accepts names that its reference no longer lists. */
  static Set<String> acceptedBy(Release current) {
    Set<String> names = documentedBy(current);
    names.removeIf(name -> !name.startsWith("hotpair bench")); // that module is built later
    addOptions("hotpair", Hotpair.commandLine(), names);
    Stream.of(Setting.values()).map(Setting::key).forEach(names::add);
    Stream.of(Metric.values()).map(Metric::exportedName).forEach(names::add);
    return names;
  }

  private static void addOptions(String path, CommandLine command, Set<String> names) {
    command.getCommandSpec().optionsMap().keySet().forEach(name -> names.add(path + " " + name));
    command.getSubcommands().forEach((name, each) -> addOptions(path + " " + name, each, names));
  }
}
