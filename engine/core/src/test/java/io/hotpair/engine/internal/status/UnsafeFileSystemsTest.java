package io.hotpair.engine.internal.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnsafeFileSystemsTest {
  private static List<Notice> noticesFor(String type) {
    Notices notices = new Notices();
    UnsafeFileSystems.warn(Path.of("/data/node"), type, notices);
    notices.tell(System.nanoTime());
    return notices.current();
  }

  @Test
  void shouldNameTheDirectoryAndTheFileSystem() {
    for (String type : List.of("nfs", "nfs4", "cifs", "fuse.sshfs")) {
      String text = noticesFor(type).get(0).text();
      assertTrue(text.contains("/data/node is on a network file system (" + type + ")"), text);
    }
  }

  @Test
  void shouldReportADirectoryInMemory() {
    assertEquals(NoticeCode.MEMORY_FILE_SYSTEM, noticesFor("tmpfs").get(0).code());
    assertEquals(NoticeCode.MEMORY_FILE_SYSTEM, noticesFor("ramfs").get(0).code());
  }

  @Test
  void shouldAcceptLocalFileSystems() {
    for (String type : List.of("ext4", "xfs", "zfs", "overlay", "fuse.fuse-overlayfs")) {
      assertEquals(List.of(), noticesFor(type), type);
    }
  }
}
