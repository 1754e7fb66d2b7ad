package io.hotpair.benchmarks.system;

import io.hotpair.engine.harness.JavaCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How every process of every system is started, so that none has an advantage: with this Java and
 * class path. They are to end with their standard input, so they never outlive this process.
 */
public final class ChildJava {
  /**
   * JDK 17 has a safepoint each second: every thread waits there for one that is not running at the
   * moment. A client whose failovers are measured does without the optimising compiler; they do
   * not.
   */
  private static final List<String> OPTIONS =
      List.of(
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:GuaranteedSafepointInterval=0",
          "-XX:TieredStopAtLevel=4");

  private ChildJava() {}

  /** Command line of a process on this host's own network. */
  static List<String> command(Class<?> mainClass, Object... arguments) {
    return command(
        List.of(), mainClass.getName(), Stream.of(arguments).map(String::valueOf).toList());
  }

  /** Command line of a process, behind what may have to come before it. */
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

  /** Options that matter for speed, for people. */
  public static String options() {
    return String.join(" ", JavaCommand.OF_NODES)
        + " "
        + String.join(" ", OPTIONS)
        + ", huge pages for "
        + HugePages.here();
  }
}
