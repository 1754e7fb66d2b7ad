package io.hotpair.engine.lab.harness;

import io.hotpair.engine.JvmOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Builds the command line for another Hotpair process. By default, that process uses the same JDK,
 * JVM options and class path as the current process.
 */
public final class JavaCommand {
  /** The main class of the {@code hotpair} command. */
  public static final String MAIN_CLASS = "io.hotpair.engine.cli.Hotpair";

  /** The directory of the running JDK. */
  public static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  private static final List<String> NOT_INHERITED =
      List.of(
          "-Xm", "-XX:+Use", "-XX:MaxDirectMemorySize", "-Dhotpair.", "-javaagent", "-agentlib");

  /**
   * The JVM options for processes that send heartbeats. The {@code hotpair} script starts nodes and
   * watchdogs with the same options.
   *
   * <ul>
   *   <li>{@code PerMethodTrapLimit} makes the JIT compiler keep branches that were never taken.
   *       Without this option, the first failover would take those branches and deoptimize the
   *       failover code.
   *   <li>{@code OmitStackTraceInFastThrow} is off, because the previous option would make compiled
   *       code throw even its first exception without a stack trace.
   *   <li>{@code FreqInlineSize} keeps the compiler from compiling the same long methods into each
   *       of their callers.
   *   <li>Without {@code UseDynamicNumberOfCompilerThreads}, all compiler threads exist when the
   *       process sets their priority.
   * </ul>
   */
  public static final List<String> OF_NODES =
      List.of(
          "-Xms48m",
          "-Xmx1g",
          Collector.CONCURRENT,
          "-XX:-UsePerfData",
          "-XX:PerMethodTrapLimit=0",
          "-XX:-OmitStackTraceInFastThrow",
          "-XX:FreqInlineSize=110",
          "-XX:-UseDynamicNumberOfCompilerThreads");

  private JavaCommand() {}

  /**
   * Returns this JVM's options, plus the options that open JDK packages. The latter are added
   * explicitly, because this JVM may have received them only through the jar's manifest.
   */
  private static Set<String> options() {
    Set<String> options = new LinkedHashSet<>(JvmOptions.list());
    options.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    return options;
  }

  /** Returns this JVM's options for agents, which other processes do not get. */
  public static List<String> droppedAgents() {
    return options().stream().filter(option -> option.matches("-(javaagent|agentlib).*")).toList();
  }

  /**
   * Returns a Hotpair command line for the given JDK. The given JVM options override those of the
   * current process.
   */
  public static List<String> of(Path javaHome, List<String> jvmOptions, String... arguments) {
    return of(javaHome, jvmOptions, MAIN_CLASS, List.of(arguments));
  }

  /** Returns a command line that runs the given main class on the current JDK. */
  public static List<String> of(List<String> jvmOptions, String mainClass, List<String> arguments) {
    return of(JAVA_HOME, jvmOptions, mainClass, arguments);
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
    if (javaHome.equals(JAVA_HOME)) {
      ClassArchive.ofEnvironment()
          .filter(Files::exists)
          .ifPresent(
              archive -> command.addAll(List.of(ClassArchive.OPTION + archive, "-Xlog:cds=off")));
    } else {
      // Another JDK cannot use this JDK's class data archive.
      command.removeIf(option -> option.startsWith(ClassArchive.OPTION));
    }
    // Another JDK may lack this one's concurrent collector.
    String usual = javaHome.equals(JAVA_HOME) ? Collector.CONCURRENT : Collector.SERIAL;
    command.addAll(
        Collector.applyTo(Collector.replace(OF_NODES, Collector.in(jvmOptions).orElse(usual))));
    command.addAll(UserOptions.maxHeap(System.getenv()));
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    command.addAll(arguments);
    return command;
  }
}
