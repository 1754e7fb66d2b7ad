package io.hotpair.benchmarks.system;

import static java.util.stream.Collectors.joining;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.lab.harness.Collector;
import io.hotpair.engine.lab.harness.JavaCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command lines of Aeron Cluster's nodes. Hotpair's compiler and heap options would slow
 * them down, so they get the options of Aeron's own benchmark scripts instead. The heap is smaller
 * and is not pre-touched, because that would only delay the start.
 */
final class PeerJava {
  private static final List<String> OPTIONS =
      List.of(
          "-Xms1g",
          "-Xmx1g",
          "-XX:+UseParallelGC",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:+TrustFinalNonStaticFields",
          "-Djava.net.preferIPv4Stack=true",
          "-Dagrona.disable.bounds.checks=true",
          // The remaining options remove JVM pauses, as they do for Hotpair.
          "-XX:-UsePerfData",
          "-XX:MetaspaceSize=256m");

  private PeerJava() {}

  static List<String> command(Class<?> mainClass, Object... arguments) {
    List<String> command = new ArrayList<>();
    command.add(JavaCommand.JAVA_HOME.resolve("bin/java").toString());
    command.addAll(JvmOptions.list());
    command.addAll(Collector.applyTo(OPTIONS));
    if (HugePages.isHeap()) {
      command.add(HugePages.OF_HEAP);
    }
    String classPath =
        PeerLibraries.classPath().stream().map(Path::toString).collect(joining(File.pathSeparator));
    command.addAll(List.of("-cp", classPath, mainClass.getName()));
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    return command;
  }

  /** Describes the options that affect performance, for the report. */
  static String options() {
    return String.join(" ", Collector.applyTo(OPTIONS)) + ", huge pages for " + HugePages.here();
  }
}
