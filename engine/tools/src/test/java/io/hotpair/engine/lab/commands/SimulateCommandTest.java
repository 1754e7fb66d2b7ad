package io.hotpair.engine.lab.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.operator.inspect.RandomAnswerService;
import io.hotpair.engine.process.loading.FrameWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulateCommandTest {
  @TempDir private Path dir;

  @Test
  @Tag("slow")
  void shouldPlayAFileOfOrdersToTheOrderBook() throws IOException {
    Path orders =
        Files.writeString(
            dir.resolve("orders_message.csv"),
            """
            34200.01,1,1,100,1000000,1
            34200.02,1,2,100,1010000,-1
            34200.03,3,1,100,1000000,1
            """);
    CommandRun run = simulate(orders);
    assertEquals("", run.err());
    assertTrue(run.out().contains("total: 1 runs (1 transient), 0 failed"), run.out());
  }

  @Test
  void shouldNameAFileThatIsNotThere() {
    Path missing = dir.resolve("missing.csv");
    CommandRun run = simulate(missing);
    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains(missing + ": no such file"), run.err());
  }

  @Test
  @Tag("slow")
  @Tag("optimized")
  void shouldPrintAllOptionsThatReproduceAFailedRun() throws IOException {
    Path operations = dir.resolve("my operations");
    try (FrameWriter writer = new FrameWriter(Files.newOutputStream(operations))) {
      writer.write(new UnsafeBuffer(new byte[8]), 0, 8);
    }
    String service = RandomAnswerService.class.getName();
    CommandRun run =
        CommandRun.of(
            "simulate",
            "--seeds=1",
            "--nodes=2",
            "--kinds=transient",
            "--faults=CRASH",
            "--faults=LOSS,DELAY",
            "--service=" + service,
            "--operations=" + operations);
    assertEquals(1, run.exitCode(), run.err());
    String again =
        "again: hotpair simulate --from 1 --seeds 1 --kinds transient --nodes 2 --watchdogs 1"
            + " --faults CRASH,LOSS,DELAY --service "
            + service
            + " --operations '"
            + operations
            + "' --trace 400";
    assertTrue(run.out().lines().anyMatch(again::equals), run.out());
  }

  private static CommandRun simulate(Path orders) {
    return CommandRun.of(
        "simulate",
        "--service",
        "orderbook",
        "--operations",
        orders.toString(),
        "--kinds",
        "transient",
        "--seeds",
        "1",
        "--nodes",
        "2");
  }
}
