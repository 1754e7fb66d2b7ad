package io.hotpair.engine.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorIT {
  /** Starts a child as a drill does. The child prints the first word of its collector's name. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length == 0) {
      var child = JavaCommand.of(List.of(), CollectorIT.class.getName(), List.of("child"));
      System.exit(new ProcessBuilder(child).inheritIO().start().waitFor());
    }
    String name = ManagementFactory.getGarbageCollectorMXBeans().get(0).getName();
    System.out.print(name.split(" ", -1)[0]);
  }

  @ParameterizedTest
  @CsvSource({
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseZGC, true, ZGC",
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, false, G1",
    "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, false, PS",
    "HOTPAIR_JAVA_OPTIONS, -XX:+UseSerialGC, true, Copy",
    "UNRELATED, -XX:+UseParallelGC, true, Shenandoah"
  })
  void shouldGiveAChildTheCollectorThatTheEnvironmentSelects(
      String variable, String option, boolean isOnCommandLine, String collector) {
    List<String> options = isOnCommandLine ? List.of(option) : List.of();
    Program parent = Program.java(options, CollectorIT.class).env("HOTPAIR_CLASS_ARCHIVE", "");
    Program.Result result = parent.env(variable, option).run();
    assertEquals(collector, result.out(), result.err());
  }
}
