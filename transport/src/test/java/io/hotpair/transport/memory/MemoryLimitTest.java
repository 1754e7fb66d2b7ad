package io.hotpair.transport.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryLimitTest {
  private static final long MIB = 1 << 20;

  @TempDir private Path root;

  private void write(String file, Object content) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content + "\n");
  }

  @Test
  void shouldFindNoLimitInEitherVersionsWayToSaySo() throws IOException {
    write("proc/self/cgroup", "4:memory:/unit\n0::/unit");
    write("sys/fs/cgroup/unit/memory.max", "max");
    write("sys/fs/cgroup/memory/unit/memory.limit_in_bytes", "9223372036854771712");

    assertEquals(OptionalLong.empty(), MemoryLimit.of(root).bytes());
    assertEquals(Long.MAX_VALUE, MemoryLimit.of(root).room());
  }

  @Test
  void shouldLeaveWhatTheTightestGroupHasNotUsed() throws IOException {
    write("proc/self/cgroup", "0::/pod/container");
    write("proc/self/status", "RssAnon:\t  102400 kB");
    write("sys/fs/cgroup/pod/container/memory.max", 512 * MIB);
    write("sys/fs/cgroup/pod/memory.high", 1024 * MIB);
    MemoryLimit limit = MemoryLimit.of(root);
    assertEquals(OptionalLong.of(512 * MIB), limit.bytes());
    assertEquals(412 * MIB - MemoryLimit.MARGIN, limit.room());

    write("sys/fs/cgroup/pod/memory.stat", "anon_thp 0\nanon " + 900 * MIB + "\nfile 7");
    assertEquals(124 * MIB - MemoryLimit.MARGIN, limit.room());

    write("sys/fs/cgroup/pod/memory.stat", "anon " + 1020 * MIB);
    assertEquals(0, limit.room());
  }

  @Test
  void shouldCountAHeapInSharedMemory() throws IOException {
    write("proc/self/cgroup", "0::/");
    write("proc/self/status", "RssAnon:\t  102400 kB");
    write("sys/fs/cgroup/memory.max", 512 * MIB);

    assertEquals(212 * MIB - MemoryLimit.MARGIN, MemoryLimit.of(root, () -> 200 * MIB).room());
  }

  @Test
  void shouldBoundTheSharedMemoryUntilTheLimitIsRaised() throws IOException {
    write("proc/self/cgroup", "4:memory:/hidden");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", 256 * MIB);
    write("sys/fs/cgroup/memory/memory.stat", "rss 1\ntotal_rss " + 200 * MIB);
    SharedMemory memory = new SharedMemory(root.resolve("hotpair-node"), MemoryLimit.of(root));
    assertEquals(56 * MIB - MemoryLimit.MARGIN, memory.room());

    write("sys/fs/cgroup/memory/memory.limit_in_bytes", 512 * MIB);
    assertEquals(312 * MIB - MemoryLimit.MARGIN, memory.room());
  }
}
