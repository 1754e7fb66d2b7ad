package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.KeyValueFile;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A segment's SEGMENT file, which is written before the segment gets its final name.
 *
 * @param blockBytes the size of Chronicle's mappings. Readers use the same size.
 * @param bootId the host's boot id when the segment was written, or an empty string if the host has
 *     none.
 * @param epochs the epochs of all records before this segment.
 */
public record SegmentHeader(int blockBytes, String bootId, EpochTable epochs) {
  public static final String FILE_NAME = "SEGMENT";
  private static final long FORMAT = 1;
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  /**
   * Returns the host's current boot id. Mapped writes that were not fsynced survive only until the
   * boot id changes.
   */
  public static String currentBootId() {
    try {
      return Files.readString(BOOT_ID).trim();
    } catch (IOException e) {
      return "";
    }
  }

  public static SegmentHeader read(Path segment) {
    Path path = segment.resolve(FILE_NAME);
    KeyValueFile file = asCorruption(() -> KeyValueFile.read(path));
    asCorruption(() -> file.number("format"));
    file.requireFormat(FORMAT); // not corruption: a newer build may have written it
    return asCorruption(() -> parse(path, file));
  }

  private static <T> T asCorruption(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (JournalException e) {
      throw JournalException.ofCorruption(e.getMessage(), e);
    }
  }

  private static SegmentHeader parse(Path path, KeyValueFile file) {
    EpochTable epochs = new EpochTable();
    String text = file.text("epochs");
    try {
      if (!text.isEmpty()) {
        for (String entry : text.split(",", -1)) {
          int colon = entry.indexOf(':');
          epochs.restore(
              Long.parseLong(entry.substring(0, colon)),
              Long.parseLong(entry.substring(colon + 1)));
        }
        epochs.restoreEnd(file.number("last"));
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new JournalException(path + " has a broken epoch table: " + text, e);
    }
    return new SegmentHeader((int) file.number("blockBytes"), file.text("boot"), epochs);
  }

  void write(Path segment) throws IOException {
    StringBuilder table = new StringBuilder();
    for (int i = 0; i < epochs.size(); i++) {
      table.append(i == 0 ? "" : ",");
      table.append(epochs.epochAt(i)).append(':').append(epochs.firstSequenceAt(i));
    }
    Map<String, String> values = new LinkedHashMap<>();
    values.put("format", Long.toString(FORMAT));
    values.put("blockBytes", Integer.toString(blockBytes));
    values.put("boot", bootId);
    values.put("epochs", table.toString());
    values.put("last", Long.toString(epochs.lastSequence()));
    DurableFiles.write(segment.resolve(FILE_NAME), KeyValueFile.format(values));
  }
}
