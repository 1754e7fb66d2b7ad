package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.Collector;
import io.hotpair.engine.lab.harness.JavaCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command lines of child processes. All systems use this JVM and class path, so that
 * none has an advantage. A child must exit when its standard input closes, so that it never
 * outlives this process.
 */
public final class ChildJava {
  /** Every child has the optimizing compiler, even if the client measures failovers without it. */
  private static final List<String> OPTIONS = List.of("-XX:TieredStopAtLevel=4");

  private static final String ONLY_OF_NODES = "-XX:PerMethodTrapLimit=";

  private static final List<String> OF_GATEWAY = List.of("-XX:AutoBoxCacheMax=8192");

  private ChildJava() {}

  /** Returns the command line for a process in the host's network namespace. */
  static List<String> command(Class<?> mainClass, Object... arguments) {
    return command(
        List.of(), mainClass.getName(), Stream.of(arguments).map(String::valueOf).toList());
  }

  /**
   * Returns the command line for a process, preceded by a wrapper command if {@code prefix} is not
   * empty.
   */
  public static List<String> command(
      List<String> prefix, String mainClass, List<String> arguments) {
    List<String> options = new ArrayList<>(OPTIONS);
    if (HugePages.isHeap()) {
      options.add(HugePages.OF_HEAP);
    }
    String profile = System.getenv("HOTPAIR_CHILD_OPTIONS");
    if (profile != null && !profile.isBlank()) {
      options.addAll(List.of(profile.strip().split("\\s+")));
    }
    List<String> command = new ArrayList<>(prefix);
    command.addAll(JavaCommand.of(options, mainClass, arguments));
    return command;
  }

  /** Gives a command the options with which the {@code hotpair} script starts a gateway. */
  static List<String> asGateway(List<String> command) {
    List<String> changed = new ArrayList<>(command);
    changed.removeIf(option -> option.startsWith(ONLY_OF_NODES));
    return withOptions(changed, OF_GATEWAY);
  }

  /** Adds JVM options after the existing options, so that the new values take precedence. */
  static List<String> withOptions(List<String> command, List<String> options) {
    List<String> changed = new ArrayList<>(command);
    changed.addAll(changed.indexOf("-cp"), options);
    return changed;
  }

  /** Describes the options that affect performance, for the report. */
  public static String options() {
    return String.join(" ", Collector.applyTo(JavaCommand.OF_NODES))
        + " "
        + String.join(" ", OPTIONS)
        + ", huge pages for "
        + HugePages.here();
  }
}
