package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.nio.TransportPoller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildJavaTest {
  @TempDir private Path directory;

  /** A child process that prints its media driver's polling threshold. */
  static final class Child {
    public static void main(String[] arguments) {
      System.out.println(TransportPoller.ITERATION_THRESHOLD);
    }
  }

  @Test
  void shouldPollSocketsAsThisProcessDoes() throws Exception {
    Path output = directory.resolve("out");
    try (ChildProcess child =
        ChildProcess.start(
            "child", ChildJava.command(List.of(), Child.class.getName(), List.of()), output)) {
      ProcessHandle.of(child.pid()).ifPresent(process -> process.onExit().join());
    }
    assertEquals(8, TransportPoller.ITERATION_THRESHOLD, "the option of .mvn/java-options");
    assertEquals("8", Files.readString(output).strip());
  }
}
