package io.hotpair.journal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.SkipFile;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifestCodec;
import io.hotpair.journal.record.SkipTable.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkipTableTest {
  private static final SkipTable TABLE =
      new SkipTable(List.of(new Skip(2, 9), new Skip(1, 3), new Skip(3, 5), new Skip(1, 5)));

  @Test
  void shouldMatchBothEpochAndSequence() {
    for (long epoch = 0; epoch < 5; epoch++) {
      for (long sequence = 0; sequence < 11; sequence++) {
        assertEquals(
            TABLE.rows().contains(new Skip(epoch, sequence)), TABLE.contains(epoch, sequence));
      }
    }
  }

  @Test
  void shouldStoreEachCallOfARecord(@TempDir Path journal) throws IOException {
    Files.createDirectory(journal.resolve("segments"));
    SkipFile.write(journal, TABLE.with(List.of(new Skip(1, 4, 2), new Skip(1, 3, 1))));

    SkipTable read = SkipFile.read(journal);

    assertEquals(6, read.rows().size());
    assertTrue(read.contains(1, 3) && read.contains(1, 3, 1) && read.contains(1, 4, 2));
    assertFalse(read.contains(1, 4) || read.contains(1, 4, 1));
  }

  @Test
  void shouldLeaveOutRecordsOfOtherHistories() {
    EpochTable history = new EpochTable();
    history.restore(1, 1);
    history.restore(2, 5);
    history.restoreEnd(8);

    assertEquals(List.of(new Skip(1, 3)), TABLE.within(history).rows());
  }

  @Test
  void shouldReportAChangedFileAsCorrupt(@TempDir Path journal) throws IOException {
    Path file = Files.createDirectory(journal.resolve("segments")).resolve("SKIPS");
    SkipFile.write(journal, TABLE);
    assertEquals(TABLE, SkipFile.read(journal));

    Files.writeString(file, Files.readString(file).replace("2 9", "2 8"));

    assertTrue(assertThrows(JournalException.class, () -> SkipFile.read(journal)).isCorruption());
  }

  @Test
  void shouldFindTheSkipsThatOnlyOneTableHas() {
    SkipTable one = TABLE.with(List.of(new Skip(1, 3, 1)));
    SkipTable other = TABLE.with(List.of(new Skip(2, 7)));
    assertEquals(List.of(new Skip(1, 3, 1), new Skip(2, 7)), one.differenceFrom(other).rows());
  }

  @Test
  void shouldBePartOfABackupManifest() {
    EpochTable history = new EpochTable();
    history.onRecord(1, 1);
    history.restoreEnd(5);
    SkipTable skips = TABLE.within(history);
    BackupManifest.Source source = new BackupManifest.Source("test", 1, 1, 0);
    BackupManifest manifest =
        new BackupManifest(source, history, 9, List.of(), List.of(), List.of(), skips);
    assertEquals(
        List.of(new Skip(1, 3), new Skip(1, 5)),
        BackupManifestCodec.decode(BackupManifestCodec.encode(manifest)).skips().rows());
  }
}
