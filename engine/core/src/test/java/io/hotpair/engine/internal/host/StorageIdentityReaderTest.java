package io.hotpair.engine.internal.host;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.engine.kernel.model.StorageIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageIdentityReaderTest {
  @TempDir private Path root;
  private Path lock;

  @BeforeEach
  void createDirectory() throws IOException {
    lock = Files.createFile(Files.createDirectory(root.resolve("n1")).resolve("LOCK"));
  }

  private void say(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private StorageIdentity read() {
    return StorageIdentityReader.read(root, lock, "10.0.0.7", 9, false);
  }

  @Test
  void shouldReadTheIdsThatTheSystemProvides() throws IOException {
    say("etc/machine-id", "3d12\n");
    say("sys/class/dmi/id/product_uuid", "firmware\n");
    say("proc/sys/kernel/random/boot_id", "5f17-1eba\n");
    say("proc/sys/kernel/hostname", "alpha\n");
    StorageIdentity storage = read();
    assertEquals("3d12", storage.machineId());
    assertEquals("5f17-1eba", storage.bootId());
    assertEquals("10.0.0.7", storage.address());
    assertEquals(Files.getAttribute(lock, "unix:ino"), storage.inode());
    assertEquals(Files.getAttribute(lock, "unix:dev"), storage.fileSystem());
    assertEquals(9, storage.volumeId());
    assertFalse(storage.isVolumeSingle());
    long pid = ProcessHandle.current().pid();
    assertEquals("process " + pid + " on alpha (" + root.resolve("n1") + ")", storage.label());
  }

  @Test
  void shouldTakeTheFirmwaresIdWhereTheSystemHasNone() throws IOException {
    say("sys/class/dmi/id/product_uuid", "firmware\n");
    assertEquals("firmware", read().machineId());
    say("etc/machine-id", "\n");
    assertEquals("firmware", read().machineId());
    say("etc/machine-id", "uninitialized\n");
    assertEquals("firmware", read().machineId());
  }

  @Test
  void shouldTolerateMissingSystemIds() {
    StorageIdentity storage = read();
    assertEquals("", storage.machineId());
    assertEquals("", storage.bootId());
    assertContains(storage.label(), " on 10.0.0.7 (");
    assertFalse(storage.isSameBoot(read()), "an unknown boot proves nothing");
  }

  @Test
  void shouldTellACopyFromTheDirectoryThatWasRenamed() throws IOException {
    StorageIdentity storage = StorageIdentityReader.read(lock, "", 9, false);
    Path copy = Files.copy(lock, root.resolve("copy"));
    assertNotEquals(storage.inode(), StorageIdentityReader.read(copy, "", 9, false).inode());
    lock = Files.move(lock.getParent(), root.resolve("renamed")).resolve("LOCK");
    assertEquals(storage.inode(), StorageIdentityReader.read(lock, "", 9, false).inode());
  }

  @Test
  void shouldNameAMissingLockFile() throws IOException {
    Files.delete(lock);
    assertFails(UncheckedIOException.class, this::read, lock.toString());
  }
}
