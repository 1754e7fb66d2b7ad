package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TestFiles;
import io.hotpair.transport.memory.MemoryLimit;
import io.hotpair.transport.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DirectoryRepairTest {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private final List<Throwable> events = new ArrayList<>();
  @TempDir private Path base;
  private DriverDirectory directory;
  private DirectoryRepair repair;
  private Path root;
  private long nowNs;
  private int changes;

  @BeforeEach
  void start() throws IOException {
    directory = DriverDirectory.claim(base, "node");
    root = directory.path();
    Files.createDirectories(root.resolve("publications"));
    Files.createDirectories(root.resolve("images"));
    Files.writeString(root.resolve("cnc.dat"), "counters");
    SharedMemory memory = new SharedMemory(root, MemoryLimit.NONE);
    memory.claim(3 << 10);
    repair = new DirectoryRepair(directory, memory, events::add);
    repair.start();
    nowNs = System.nanoTime();
  }

  @AfterEach
  void close() {
    repair.close();
    directory.close();
  }

  private void pollAfter(long ns) {
    nowNs += ns;
    repair.pollAt(nowNs);
  }

  private void pollAfterAChange() {
    // A change within one tick of the file system's clock would leave the time as it is.
    assertTrue(root.toFile().setLastModified(1_000L * (1 + changes++)));
    pollAfter(INTERVAL_NS);
  }

  private List<String> names() {
    return TestFiles.list(root).map(it -> it.getFileName().toString()).sorted().toList();
  }

  @Test
  void shouldRestoreTheFilesTheLockAndTheClaim() throws IOException {
    TestFiles.delete(root);
    Files.delete(Path.of(root + ".lock"));

    repair.poll();

    assertEquals(List.of("claim", "cnc.dat", "images", "publications"), names());
    assertEquals("counters", Files.readString(root.resolve("cnc.dat")));
    assertEquals(3, Files.size(root.resolve("claim")));
    assertTrue(DriverDirectory.isInUseBy(root, Long.toString(ProcessHandle.current().pid())));
    assertEquals(1, events.size());
    assertInstanceOf(SharedMemoryDeletedEvent.class, events.get(0));
  }

  @Test
  void shouldRestoreTheCountersRepeatedlyButCheckOnlyOnceInAnInterval() throws IOException {
    for (int round = 0; round < 2; round++) {
      pollAfterAChange();
      Files.delete(root.resolve("cnc.dat"));
      pollAfter(INTERVAL_NS - 1);
      assertEquals(round, events.size());
      pollAfter(1);
      assertEquals("counters", Files.readString(root.resolve("cnc.dat")));
    }
  }

  @Test
  void shouldRestoreLaterFilesButNotThoseThatTheirOwnerHasRemoved() throws IOException {
    Files.writeString(root.resolve("status"), "old");
    Files.writeString(root.resolve("removed"), "");
    pollAfterAChange();
    Files.delete(root.resolve("removed"));
    Files.delete(root.resolve("status"));
    Files.writeString(root.resolve("status"), "new");
    pollAfterAChange();

    TestFiles.delete(root);
    pollAfter(INTERVAL_NS);

    assertEquals(List.of("claim", "cnc.dat", "images", "publications", "status"), names());
    assertEquals("new", Files.readString(root.resolve("status")));
  }

  @Test
  void shouldReportMovedCountersOnlyOnce() throws IOException {
    Files.move(root.resolve("cnc.dat"), base.resolve("moved"));

    pollAfter(INTERVAL_NS);
    pollAfter(INTERVAL_NS);

    assertEquals(1, events.size());
  }

  @Test
  void shouldRemoveItsLinksAndRestoreNothingOnceClosed() throws IOException {
    Files.delete(root.resolve("cnc.dat"));
    pollAfter(INTERVAL_NS);

    repair.close();

    assertFalse(Files.exists(root.resolve("cnc.dat"), LinkOption.NOFOLLOW_LINKS));
    TestFiles.delete(root);
    pollAfter(INTERVAL_NS);
    assertFalse(Files.exists(root));
  }
}
