package io.hotpair.engine.operator.inspect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures the disk space that a directory uses. Journal files are sparse, so their lengths are
 * misleading. Java cannot query allocated blocks, so this class runs {@code du}.
 */
public final class DiskUsage {
  /** The result when a size cannot be determined. */
  public static final long UNKNOWN = -1;

  private static final long TIMEOUT_S = 30;
  private static final int BYTES_PER_UNIT = 1024;

  private DiskUsage() {}

  /**
   * Returns the bytes allocated to a directory and its subdirectories, by starting a {@code du}
   * process. Returns {@link #UNKNOWN} if the directory does not exist or {@code du} is unavailable.
   */
  public static long realBytes(Path directory) {
    try {
      Process du =
          new ProcessBuilder("du", "-sk", directory.toString())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      du.getOutputStream().close();
      String text = new String(du.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      if (!du.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
        du.destroy();
        return UNKNOWN;
      }
      return Long.parseLong(text.split("\\s", 2)[0]) * BYTES_PER_UNIT;
    } catch (IOException | NumberFormatException e) {
      return UNKNOWN;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return UNKNOWN;
    }
  }

  /**
   * Returns the total length of the files in a directory, or 0 if a running node has deleted the
   * directory.
   */
  static long apparentBytes(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (NoSuchFileException e) {
      return 0;
    }
  }
}
