package io.hotpair.engine.internal.snapshot;

import static io.hotpair.engine.internal.snapshot.SnapshotFixture.take;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.testing.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a second service instance that outgrows the heap, in a JVM that exits on any
 * OutOfMemoryError.
 */
class SnapshotHeapIT {
  @TempDir private Path directory;

  @Test
  void shouldAbandonTheSnapshotBeforeAnyThreadRunsOutOfMemory() throws Exception {
    for (String collector : List.of("Serial", "G1")) {
      List<String> options =
          List.of("-Xmx64m", "-XX:+Use" + collector + "GC", "-XX:+ExitOnOutOfMemoryError");
      Program hog = Program.java(options, Hog.class, directory.resolve(collector));
      String text = collector + ": " + hog.within(Duration.ofMinutes(2)).expect(0);
      assertTrue(text.contains("did not fit in the heap"), text);
    }
  }

  /** Retains 64 KiB for each operation. */
  static final class Hog implements ReplicatedService {
    private final List<byte[]> state = new ArrayList<>();

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      state.add(new byte[64 << 10]);
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      state.forEach(bytes -> output.frame(new UnsafeBuffer(bytes), 0, bytes.length));
    }

    @Override
    public void readSnapshot(SnapshotInput input) {}

    public static void main(String[] arguments) {
      try (SnapshotFixture node = new SnapshotFixture(Path.of(arguments[0]), FlowKind.KEY_VALUES)) {
        node.append(1500);
        take(node.snapshotter(Hog::new, Pacer.none()), node.committed());
      } catch (SnapshotException e) {
        System.out.println(e.getMessage());
      }
    }
  }
}
