package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.scan.JournalScan;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays a journal and a snapshot that the first release wrote for {@link AlarmService}. Under its
 * rules, a timer that is rescheduled while its record is in flight fires at the old deadline.
 */
class FirstRulesTest {
  private static final long LAST = 301;
  private static final long DIGEST = 0xce02e9a1fb7010c2L;
  private static final long SNAPSHOT_AT = 155;
  private static final long DIGEST_OF_SNAPSHOT = 0xf13626b364cf9e12L;

  @TempDir private Path directory;
  private final AlarmNode node = new AlarmNode();

  @BeforeEach
  void unpack() throws IOException {
    try (InputStream packed = getClass().getResourceAsStream("/format-1/timers.zip");
        ZipInputStream zip = new ZipInputStream(packed)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
        }
      }
    }
  }

  private void replay(long fromSequence) {
    long sequence = fromSequence - 1;
    RecordFlyweight record = new RecordFlyweight();
    RecordPlayer player = new RecordPlayer(record);
    try (JournalScan scan = JournalScan.open(directory, fromSequence)) {
      while (scan.next()) {
        record.wrap(scan.buffer(), scan.offset(), scan.length());
        player.apply(node.state);
        sequence = scan.sequence();
      }
    }
    assertEquals(LAST, sequence);
  }

  @Test
  void shouldReplayToTheOriginalDigest() {
    replay(1);
    assertEquals(DIGEST, node.state.digest());
    assertEquals(RuleVersions.FIRST, node.state.rules());
  }

  @Test
  void shouldContinueFromASnapshotOfTheFirstRelease() throws IOException {
    Path path = directory.resolve("state-" + SNAPSHOT_AT);
    try (DataInputStream frames = new DataInputStream(Files.newInputStream(path))) {
      node.state.readSnapshot(handler -> {
        try {
          byte[] frame = new byte[frames.readInt()];
          frames.readFully(frame);
          handler.frame(new UnsafeBuffer(frame), 0, frame.length);
          return true;
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    }
    assertEquals(DIGEST_OF_SNAPSHOT, node.state.digest());
    replay(SNAPSHOT_AT + 1);
    assertEquals(DIGEST, node.state.digest());
  }

  @Test
  void shouldAnswerDifferentlyUnderTheCurrentRules() {
    node.state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    replay(1);
    assertNotEquals(DIGEST, node.state.digest());
  }
}
