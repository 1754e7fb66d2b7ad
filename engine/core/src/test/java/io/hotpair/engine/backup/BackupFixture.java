package io.hotpair.engine.backup;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A node, a backup directory, and helpers to restore and to inspect files. */
abstract class BackupFixture {
  static final long CLUSTER_ID = 0xabcdef01_00000042L;

  @TempDir Path temp;
  FakeNode node;
  Path backup;
  private int directories;

  @BeforeEach
  void startNode() {
    node = new FakeNode(temp.resolve("node"), CLUSTER_ID);
    backup = temp.resolve("backup");
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  Path newDirectory() {
    return temp.resolve("directory-" + ++directories);
  }

  static Settings in(Path directory) {
    return Settings.defaults().with(Setting.DIR, directory);
  }

  /** Restores into a new directory, and checks the state there. */
  RestoredCluster assertRestores(long sequence, RestoreContext context) {
    Path directory = newDirectory();
    RestoredCluster restored = Restore.run(context.node(in(directory))).clusters().get(0);
    assertEquals(sequence, restored.sequence());
    node.assertReplaysTo(sequence, directory);
    return restored;
  }

  static RestoreContext from(Path directory) {
    return new RestoreContext().from(directory);
  }

  static void assertRefused(String expected, Executable action) {
    assertFails(BackupException.class, action, expected);
  }

  /** Returns the content of every file, by relative path. */
  static Map<String, ByteBuffer> contents(Path directory) throws IOException {
    Map<String, ByteBuffer> contents = new TreeMap<>();
    for (Path file : TestFiles.walk(directory).filter(Files::isRegularFile).toList()) {
      contents.put(
          directory.relativize(file).toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
    }
    return contents;
  }

  /** Copies a directory as it is now, which is what a kill -9 would leave. */
  Path copyOf(Path directory) throws IOException {
    Path copy = newDirectory();
    for (Path file : TestFiles.walk(directory).toList()) {
      Files.copy(file, copy.resolve(directory.relativize(file).toString()));
    }
    return copy;
  }

  static List<SequenceRange> ranges(long... bounds) {
    List<SequenceRange> ranges = new ArrayList<>();
    for (int i = 0; i < bounds.length; i += 2) {
      ranges.add(new SequenceRange(bounds[i], bounds[i + 1]));
    }
    return ranges;
  }
}
