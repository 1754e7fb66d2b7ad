package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that its JVM cannot run exits with one line that names the real cause. */
@Timeout(120)
class JvmLimitsIT {
  @TempDir private Path directory;

  /** Never gets as far as an operation. */
  abstract static class Hungry implements ReplicatedService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      throw new AssertionError();
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      throw new AssertionError();
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      throw new AssertionError();
    }
  }

  /** Needs more heap than it gets. */
  public static final class HeapHungry extends Hungry {
    final byte[] state = new byte[1 << 28];
  }

  /** Needs more direct memory than it gets. */
  public static final class DirectHungry extends Hungry {
    final ByteBuffer state = ByteBuffer.allocateDirect(1 << 30);
  }

  private String errorOf(String service, String... jvmOptions)
      throws IOException, InterruptedException {
    List<String> command =
        JavaCommand.of(
            Path.of(System.getProperty("java.home")),
            List.of(jvmOptions),
            "node",
            "--end-with-stdin",
            "--set=hotpair.service=" + service,
            "--set=hotpair.port.base=" + FreePorts.findBase(),
            "--set=hotpair.dir=" + directory.resolve("node"));
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    node.getOutputStream().close();
    String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(1, node.waitFor(), output);
    List<String> errors = output.lines().filter(line -> line.startsWith("hotpair: ")).toList();
    assertEquals(1, errors.size(), output);
    assertFalse(output.contains("Exception in thread"), output);
    return errors.get(0);
  }

  @Test
  void shouldNameTheHeap() throws Exception {
    String error = errorOf(HeapHungry.class.getName(), "-Xmx128m", "-XX:MaxDirectMemorySize=512m");
    assertTrue(error.contains("out of heap") && error.contains("-Xmx"), error);
    assertFalse(error.contains("MaxDirectMemorySize"), error);
  }

  @Test
  void shouldNameDirectMemory() throws Exception {
    String error = errorOf(DirectHungry.class.getName(), "-XX:MaxDirectMemorySize=512m");
    assertTrue(error.contains("out of direct memory"), error);
    assertTrue(error.contains("-XX:MaxDirectMemorySize"), error);
  }

  @Test
  void shouldNameTheOptionThatMovesTheNativeLibrary() throws Exception {
    Path noDirectory = Files.createFile(directory.resolve("file")).resolve("jna");
    String error = errorOf("orderbook", "-Djna.tmpdir=" + noDirectory);
    assertTrue(error.contains("-Djna.tmpdir=DIR") && error.contains("noexec"), error);
  }
}
