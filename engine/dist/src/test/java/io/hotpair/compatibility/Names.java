package io.hotpair.compatibility;

import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.operator.console.Metric;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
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
  private static final Pattern SHARED = Pattern.compile("See also the \\[(\\w+ options)]");
  private static final Pattern KEY = Pattern.compile("(?m)^\\| `(hotpair[._][\\w.]+)`");

  private Names() {}

  /** Reads a release's generated reference. */
  static Set<String> documentedBy(Release release) {
    Set<String> names = new TreeSet<>();
    Map<String, String> sections = new LinkedHashMap<>();
    for (String section : release.page("commands.md").split("\n## ", -1)) {
      sections.put(section.lines().findFirst().orElse("").toLowerCase(Locale.ROOT), section);
    }
    for (String command :
        sections.keySet().stream().filter(it -> it.startsWith("hotpair")).toList()) {
      for (MatchResult option :
          OPTION.matcher(withSharedOptions(command, sections)).results().toList()) {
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

  /** The reference describes the options that many commands share only once. */
  private static String withSharedOptions(String command, Map<String, String> sections) {
    String own = sections.get(command);
    StringBuilder text = new StringBuilder(own);
    if (own.contains(" [-hV]")) {
      text.append(sections.get("standard options"));
    }
    SHARED.matcher(own).results().forEach(link -> text.append(sections.get(link.group(1))));
    return text.toString();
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
