package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupManifestCodec;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Stores a journal's {@link SkipTable}. The file is among the segments, so that it is set aside and
 * restored atomically with them.
 */
public final class SkipFile {
  private SkipFile() {}

  static Path path(Path journal) {
    return journal.resolve(SegmentStore.DIRECTORY_NAME).resolve("SKIPS");
  }

  public static SkipTable read(Path journal) {
    Path file = path(journal);
    try {
      return parse(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return SkipTable.NONE;
    } catch (IOException | IllegalArgumentException e) {
      throw JournalException.ofCorruption(file + " cannot be read: " + e, e);
    }
  }

  public static void write(Path journal, SkipTable skips) throws IOException {
    DurableFiles.replace(path(journal), format(skips));
  }

  private static SkipTable parse(String text) {
    SkipTable skips =
        new SkipTable(
            text.lines()
                .filter(line -> line.startsWith("skip "))
                .map(line -> Skip.parse(line.split(" ", -1)))
                .toList());
    if (!format(skips).equals(text)) {
      throw new IllegalArgumentException("wrong checksum");
    }
    return skips;
  }

  private static String format(SkipTable skips) {
    StringBuilder text = new StringBuilder();
    skips.rows().forEach(skip -> text.append(skip.line()));
    byte[] body = text.toString().getBytes(StandardCharsets.ISO_8859_1);
    return text + BackupManifestCodec.trailer(body, body.length);
  }
}
