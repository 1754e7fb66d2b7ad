package io.hotpair.engine.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.server.EndSignals;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sun.misc.Signal;

/** Each program sends itself SIGTERM while it waits for something that never happens. */
class SigtermIT {
  static final class LoadWithoutCluster {
    private LoadWithoutCluster() {}

    public static void main(String[] arguments) throws InterruptedException {
      new Thread(() -> Hotpair.main(arguments)).start();
      Polling.until(LoadWithoutCluster::isConnecting, 60, 10, () -> {});
      Signal.raise(new Signal("TERM"));
    }

    private static boolean isConnecting() {
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(thread -> thread.getName().equals("load-client"));
    }
  }

  static final class FullPipe {
    private FullPipe() {}

    public static void main(String[] arguments) {
      EndSignals.handle(Duration.ofMillis(200), () -> {});
      Signal.raise(new Signal("TERM"));
      System.err.print("x".repeat(1 << 21));
    }
  }

  @Test
  void shouldEndALoadThatWaitsForASession() throws Exception {
    String ports = "hotpair.port.base=" + FreePorts.findBase();
    String error = run(1, LoadWithoutCluster.class, "load", "--set", ports);
    assertTrue(error.contains("stopped before a session was open"), error);
  }

  @Test
  void shouldEndAProcessThatCannotEvenPrint() throws Exception {
    run(143, FullPipe.class);
  }

  private static String run(int exitCode, Class<?> program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = JavaCommand.of(List.of(), program.getName(), List.of(arguments));
    // Standard error must be a pipe that nobody reads yet.
    Process process = Program.of(command).builder().start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES));
      assertEquals(exitCode, process.exitValue());
      return new String(process.getErrorStream().readAllBytes(), UTF_8);
    } finally {
      process.destroyForcibly();
    }
  }
}
