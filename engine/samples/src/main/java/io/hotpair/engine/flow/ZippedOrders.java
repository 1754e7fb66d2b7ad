package io.hotpair.engine.flow;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the order file in a downloaded .zip. LOBSTER's archives also contain order book files,
 * which are ignored.
 */
final class ZippedOrders {
  private static final byte[] MAGIC = {'P', 'K', 3, 4};
  private static final int MAX_NAMES = 4;

  private ZippedOrders() {}

  static boolean isZip(Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      return Arrays.equals(MAGIC, content.readNBytes(MAGIC.length));
    }
  }

  /** Opens the archive's only order file. Closing the returned stream closes the archive. */
  static InputStream open(Path file) throws IOException {
    final ZipFile zip = new ZipFile(file.toFile());
    try {
      return new FilterInputStream(zip.getInputStream(choose(file, zip))) {
        @Override
        public void close() throws IOException {
          zip.close();
        }
      };
    } catch (IOException | FlowException e) {
      zip.close();
      throw e;
    }
  }

  private static ZipEntry choose(Path file, ZipFile zip) {
    final List<? extends ZipEntry> files =
        zip.stream()
            .filter(entry -> !entry.isDirectory() && !isMacMetadata(entry.getName()))
            .toList();
    if (zip.getEntry("[Content_Types].xml") != null) {
      throw new FlowException(file + ": is a spreadsheet; save it as CSV, unchanged");
    }
    final List<? extends ZipEntry> messages =
        files.stream()
            .filter(entry -> entry.getName().toLowerCase(Locale.ROOT).contains("message"))
            .toList();
    final List<? extends ZipEntry> found = messages.isEmpty() ? files : messages;
    if (found.size() == 1) {
      return found.get(0);
    }
    throw new FlowException(
        file
            + ": holds "
            + (files.isEmpty()
                ? "no file"
                : found.size()
                    + " candidate files ("
                    + String.join(
                        ", ", found.stream().limit(MAX_NAMES).map(ZipEntry::getName).toList())
                    + (found.size() > MAX_NAMES ? ", ..." : "")
                    + ")")
            + "; unpack it and name the file of orders");
  }

  /** Returns whether an entry is metadata that macOS has added. */
  private static boolean isMacMetadata(String name) {
    return name.startsWith("__MACOSX/") || name.endsWith(".DS_Store");
  }
}
