package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.SequenceRange;
import io.hotpair.engine.report.Json;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Lists the files of a backup, from its manifest. */
final class BackupListing {
  private static final String ROW = "%-44s %12s %12s %11s  %-30s %s";

  private BackupListing() {}

  private record Row(String name, long first, long last, long bytes, long firstNs, long lastNs) {
    static Row of(BackupFile file) {
      if (file instanceof Segment it) {
        return new Row(it.name(), it.first(), it.last(), it.length(), it.firstNs(), it.lastNs());
      }
      Snapshot it = (Snapshot) file;
      long ns = it.timestampNs();
      return new Row(it.name(), it.sequence(), it.sequence(), it.length(), ns, ns);
    }
  }

  static void print(Path backup, boolean isJson, Lines lines) throws IOException {
    BackupManifest manifest = BackupSelection.of(backup).manifest();
    if (!isJson) {
      lines.format(ROW, "file", "first", "last", "size", "begin", "end");
    }
    for (BackupFile file : manifest.files()) {
      file.requirePresent(backup);
      Row row = Row.of(file);
      if (isJson) {
        lines.print(
            new Json()
                .put("file", row.name())
                .put("firstSequence", row.first())
                .put("lastSequence", row.last())
                .put("firstTimestampNs", row.firstNs())
                .put("lastTimestampNs", row.lastNs())
                .put("diskBytes", row.bytes()));
      } else {
        lines.format(
            ROW,
            row.name(),
            row.first(),
            row.last(),
            Sizes.text(row.bytes()),
            Timestamps.text(row.firstNs()),
            Timestamps.text(row.lastNs()));
      }
    }
    if (!isJson) {
      lines.print(summary(backup, manifest));
    }
  }

  static String summary(Path backup, BackupManifest manifest) {
    return "backup up to "
        + Timestamps.text(manifest.untilNs())
        + "; restorable sequences: "
        + Backup.restorable(backup).stream()
            .map(SequenceRange::toString)
            .collect(Collectors.joining(", "));
  }
}
