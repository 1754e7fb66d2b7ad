package io.hotpair.journal.disk;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortageTest {
  @TempDir private Path disk;

  @ParameterizedTest
  @CsvSource({"64m, 20, running out of inodes", "1m, 1000, has run out of bytes"})
  void shouldNameWhatAFullDiskLacks(String size, int inodes, String expected) {
    assumeTrue(
        Program.succeeds(
            "mount",
            "-t",
            "tmpfs",
            "-o",
            "size=" + size + ",nr_inodes=" + inodes,
            "hotpair-test",
            disk),
        "only root can mount a disk");
    try {
      IOException full = assertThrows(IOException.class, this::fill);
      assertContains(Shortage.explain(disk.resolve("not/created"), full), expected);
    } finally {
      Program.of("umount", disk).expect(0);
    }
  }

  private void fill() throws IOException {
    for (int file = 0; file < 100; file++) {
      Files.write(disk.resolve("file-" + file), new byte[1 << 16]);
    }
  }

  @Test
  void shouldNameAFullDiskInAnyLanguage() {
    String output =
        Program.java(List.of(), FullDisk.class, disk)
            .env("LC_ALL", "C.UTF-8")
            .env("LANGUAGE", "de")
            .expect(0);
    assumeTrue(!output.contains("No space left"), "needs the C library's German messages");
    assertContains(output, "Speicherplatz", "The file system of " + disk);
  }

  /** Prints a real error and its explanation. */
  static final class FullDisk {
    public static void main(String[] arguments) {
      try (FileOutputStream full = new FileOutputStream("/dev/full")) {
        full.write(1);
      } catch (IOException e) {
        System.out.println(e.getMessage() + Shortage.explain(Path.of(arguments[0]), e));
      }
    }
  }

  @Test
  void shouldNameALimitAndNothingElse() {
    assertContains(Shortage.explain(disk, new IOException("Disk quota exceeded")), "quota");
    assertContains(Shortage.explain(disk, new IOException("Too many open files")), "ulimit -n");
    assertEquals("", Shortage.explain(disk, new IOException("Input/output error")));
  }
}
