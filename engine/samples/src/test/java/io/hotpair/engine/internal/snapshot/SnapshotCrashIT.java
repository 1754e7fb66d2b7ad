package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.testing.Program;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills real processes while they take snapshots and prune the journal. */
class SnapshotCrashIT {
  private static final int KILLS = 6;

  @TempDir Path directory;

  @Test
  void shouldComeToTheSameStateAfterEveryKill() throws Exception {
    long seed = Long.getLong("hotpair.test.seed", 1);
    Random random = new Random(seed);

    for (int kill = 0; kill < KILLS; kill++) {
      Process process = Program.java(List.of(), SnapshottingProcess.class, directory).start();
      long said = 0;
      try (BufferedReader output = process.inputReader(StandardCharsets.US_ASCII)) {
        for (int lines = 3 + random.nextInt(4); lines > 0; lines--) {
          String line = output.readLine();
          assertNotNull(line, "the process ended by itself");
          said = Long.parseLong(line);
        }
        LockSupport.parkNanos(random.nextInt(40_000_000));
      } finally {
        process.destroyForcibly();
        assertTrue(process.waitFor(20, TimeUnit.SECONDS));
      }
      assertRecovers(said);
    }
  }

  private void assertRecovers(long said) {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      assertTrue(node.committed() >= said, node.committed() + " < " + said);
      SnapshotFile newest = node.newest();
      assertNotNull(newest);
      long digest = node.replay(newest, node.committed()).state().digest();
      for (SnapshotStore.Entry entry : node.store.list()) {
        SnapshotFile older = SnapshotFile.verify(entry.path(), Pacer.none());
        if (older.sequence() + 1 >= node.firstSequence()) {
          assertEquals(digest, node.replay(older, node.committed()).state().digest());
        }
      }
    }
  }
}
