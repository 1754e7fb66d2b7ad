package io.hotpair.engine.process.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.ThreadSettings;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorCountIT {
  @ParameterizedTest
  @CsvSource({"7, WAIT, 1000000", "8, YIELD, 200000"})
  void shouldLetOnlyNodesPollOnALargeMachine(int processors, String nodeIdle, String heartbeatNs) {
    List<String> command =
        JavaCommand.of(
            List.of("-XX:ActiveProcessorCount=" + processors),
            getClass().getName(),
            List.of(nodeIdle, heartbeatNs));
    Program.of(command).expect(0);
  }

  /** Checks the defaults of each kind of process. The arguments are those expected for a node. */
  public static void main(String[] expected) {
    Settings defaults = Settings.defaults();
    ThreadSettings node = Host.of(defaults).threads();
    assertEquals(IdleMode.valueOf(expected[0]), node.idle());
    assertEquals(Long.parseLong(expected[1]), node.heartbeatNs(HeartbeatInterval.ofNs(defaults)));
    assertEquals(IdleMode.WAIT, Host.ofWatchdog(defaults).threads().idle());
    assertEquals(IdleMode.WAIT, IdleMode.ofClient(defaults));
    assertEquals(IdleMode.SPIN, IdleMode.ofClient(defaults.with(Setting.IDLE, "spin")));

    ClientDriver driver = ClientDriver.launch(defaults, Throwable::printStackTrace);
    try (driver) {
      Await.BUSY.state(
          () -> Thread.getAllStackTraces().keySet(),
          threads -> threads.stream().anyMatch(ProcessorCountIT::isParkedDriver));
    }
  }

  private static boolean isParkedDriver(Thread thread) {
    return thread.getName().contains("receiver") && thread.getState() == Thread.State.TIMED_WAITING;
  }
}
