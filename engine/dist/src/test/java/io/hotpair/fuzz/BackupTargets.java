package io.hotpair.fuzz;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifestCodec;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.BackupScan;
import io.hotpair.journal.scan.JournalScan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fuzz targets for the files of a backup. The inputs get correct checksums, so that they reach the
 * parsers.
 */
final class BackupTargets {
  private static final Path DIRECTORY = Path.of("backup");
  private static final int TRAILER_LENGTH = "checksum 12345678\n".length();

  private BackupTargets() {}

  static List<Target> all() throws IOException {
    Files.createDirectories(DIRECTORY.resolve(BackupManifests.DIRECTORY));
    Files.createDirectories(DIRECTORY.resolve(Log.JOURNAL.directory()));
    byte[] manifest = BackupManifestCodec.encode(manifestOf(new byte[0]));
    return List.of(
        new Target(
            "backup-manifest",
            BackupTargets::readManifest,
            List.of(Arrays.copyOf(manifest, manifest.length - TRAILER_LENGTH))),
        new Target("backup-segment", BackupTargets::readSegment, List.of(gzip(framedRecord()))),
        new Target("backup-records", input -> readSegment(gzip(input)), List.of(framedRecord())),
        new Target(
            "last-backup",
            input -> {
              Files.write(DIRECTORY.resolve("LAST-BACKUP"), input);
              return LastBackup.read(DIRECTORY).isPresent();
            },
            Target.texts("2026-01-01T00:00:00Z 17 /backup\n")));
  }

  private static boolean readManifest(byte[] body) throws Exception {
    Path file = Files.write(DIRECTORY.resolve(BackupManifests.name(1)), body);
    String trailer = String.format(Locale.ROOT, "checksum %08x", checksum(body)) + '\n';
    Files.writeString(file, trailer, StandardOpenOption.APPEND);
    return Target.reads(
        file,
        JournalException.class,
        ignored -> {
          JournalScan.open(DIRECTORY).close();
          Backup.restorable(DIRECTORY);
        });
  }

  private static boolean readSegment(byte[] content) throws Exception {
    BackupManifest manifest = manifestOf(content);
    return Target.reads(
        Files.write(DIRECTORY.resolve(manifest.journal().get(0).name()), content),
        JournalException.class,
        ignored -> {
          try (JournalScan scan = new BackupScan(DIRECTORY, manifest, Log.JOURNAL, 1)) {
            scan.next();
          }
        });
  }

  private static BackupManifest manifestOf(byte[] segment) {
    EpochTable epochs = new EpochTable();
    epochs.onRecord(1, 1);
    return new BackupManifest(
        new BackupManifest.Source("a pair", -7, 3, 0),
        epochs,
        9,
        List.of(new Segment(Log.JOURNAL, 1, 1, 9, 9, 60, segment.length, checksum(segment))),
        List.of(new Segment(Log.OUTPUTS, 1, 2, 9, 9, 200, 80, 5)),
        List.of(new Snapshot(1, 1, 9, 2, 100, 6)),
        new SkipTable(List.of(new Skip(1, 1))));
  }

  private static byte[] framedRecord() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(buffer, Integer.BYTES, RecordKind.OPERATION, 1, 1, 4);
    writer.stamp(1, 1, 9).seal();
    buffer.putInt(0, length, ByteOrder.LITTLE_ENDIAN);
    return Target.copy(buffer, 0, Integer.BYTES + length);
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }

  private static long checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return crc.getValue();
  }
}
