package io.hotpair.engine.harness;

import io.hotpair.engine.JvmOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * How another process of Hotpair is started: as a rule with the same Java, options and class path.
 */
public final class JavaCommand {
  /** Hotpair's commands. */
  public static final String MAIN_CLASS = "io.hotpair.engine.cli.Hotpair";

  private static final List<String> NOT_INHERITED =
      List.of(
          "-Xm", "-XX:+Use", "-XX:MaxDirectMemorySize", "-Dhotpair.", "-javaagent", "-agentlib");

  /**
   * What a process that beats is started with. {@code PerMethodTrapLimit} has the compiler keep
   * branches that were never taken: the first failover takes them, and would else throw the code
   * away that it needs. Without {@code TypeProfileLevel} Java 17 would then allocate an iterator
   * for each loop over a list. {@code CompileThresholdScaling} has it leave alone what runs seldom:
   * a move would else have methods compiled on the cores that it needs. The {@code hotpair} script
   * starts nodes and watchdogs with the same.
   */
  public static final List<String> OF_NODES =
      List.of(
          "-Xms32m",
          "-Xmn4m",
          "-Xmx1g",
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-XX:PerMethodTrapLimit=0",
          "-XX:TypeProfileLevel=121",
          "-XX:CompileThresholdScaling=3");

  private JavaCommand() {}

  /** What opens the JDK to this process may stand in the manifest of its jar only. */
  private static Set<String> options() {
    Set<String> options = new LinkedHashSet<>(JvmOptions.list());
    options.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    return options;
  }

  /** Command line of Hotpair with any JDK, and with options over this process's own. */
  public static List<String> of(Path javaHome, List<String> jvmOptions, String... arguments) {
    return of(javaHome, jvmOptions, MAIN_CLASS, List.of(arguments));
  }

  /** The same of another class, with this JDK. */
  public static List<String> of(List<String> jvmOptions, String mainClass, List<String> arguments) {
    return of(Path.of(System.getProperty("java.home")), jvmOptions, mainClass, arguments);
  }

  private static List<String> of(
      Path javaHome, List<String> jvmOptions, String mainClass, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(javaHome.resolve("bin").resolve("java").toString());
    for (String option : options()) {
      if (NOT_INHERITED.stream().noneMatch(option::startsWith)) {
        command.add(option);
      }
    }
    command.addAll(OF_NODES);
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    command.addAll(arguments);
    return command;
  }
}
