package io.hotpair.engine.lab.harness;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The JVM options that the user has put into the environment. */
final class UserOptions {
  /** In the order in which the JVM reads them. A later option overrides an earlier one. */
  private static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "HOTPAIR_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final Pattern SPACE = Pattern.compile("\\s+");

  private UserOptions() {}

  static List<String> in(Map<String, String> environment) {
    return VARIABLES.stream()
        .flatMap(name -> SPACE.splitAsStream(environment.getOrDefault(name, "")))
        .filter(option -> !option.isEmpty())
        .toList();
  }

  /** Returns the options that set the maximum heap size, which a child's default must not undo. */
  static List<String> maxHeap(Map<String, String> environment) {
    return in(environment).stream()
        .filter(option -> option.startsWith("-Xmx") || option.startsWith("-XX:MaxHeapSize="))
        .toList();
  }
}
