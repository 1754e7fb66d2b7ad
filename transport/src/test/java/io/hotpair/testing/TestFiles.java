package io.hotpair.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** File operations for tests. The returned streams need no closing. */
public final class TestFiles {
  /** The root of the checkout. */
  public static final Path HOME = Path.of(System.getProperty("hotpair.home", "../.."));

  private TestFiles() {}

  public static Stream<Path> list(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Stream<Path> walk(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a log, which may end in the middle of a character. */
  public static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes a directory, which must exist, and its contents. */
  public static void delete(Path directory) throws IOException {
    for (Path file : walk(directory).sorted(Comparator.reverseOrder()).toList()) {
      Files.delete(file);
    }
  }
}
