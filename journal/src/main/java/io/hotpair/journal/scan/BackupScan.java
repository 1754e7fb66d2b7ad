package io.hotpair.journal.scan;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSegmentReader;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.SkipTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Scans the journal or the outputs of a backup, which may be updated meanwhile. */
public final class BackupScan extends JournalScan {
  private final Path backup;
  private final Log log;
  private final long firstSequence;
  private final RecordFlyweight record = new RecordFlyweight();
  private BackupManifest manifest;
  private LongLongConsumer onGap = this::refuseGap;
  private BackupSegmentReader reader;
  private long finishedBytes;
  private long next;
  private long sequence;

  /**
   * Opens one log of a backup.
   *
   * @param backup the backup's directory.
   * @param manifest one of the backup's manifests.
   * @param fromSequence the first record to return. If the backup lacks that record, the scan
   *     starts at the next record that it has.
   */
  public BackupScan(Path backup, BackupManifest manifest, Log log, long fromSequence) {
    this.backup = backup;
    this.manifest = manifest;
    this.log = log;
    record.wrap(new UnsafeBuffer(new byte[RecordLayout.PAYLOAD_OFFSET]), 0, 0);
    Segment segment = segmentFrom(fromSequence);
    List<Segment> run = manifest.runAround(log, segment == null ? end() : segment.first());
    firstSequence = run.isEmpty() ? end() + 1 : run.get(0).first();
    next = Math.max(fromSequence, firstSequence);
  }

  /**
   * Opens a scan if the directory is a backup, or the outputs directory of a backup. Otherwise
   * returns null.
   */
  static BackupScan openIfBackup(Path directory, long fromSequence) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    boolean isOutputs =
        absolute.endsWith(Log.OUTPUTS.directory())
            && BackupManifests.isBackup(absolute.getParent());
    if (!isOutputs && !BackupManifests.isBackup(directory)) {
      return null;
    }
    Path backup = isOutputs ? absolute.getParent() : directory;
    Log log = isOutputs ? Log.OUTPUTS : Log.JOURNAL;
    return new BackupScan(backup, BackupSelection.of(backup).manifest(), log, fromSequence);
  }

  private long end() {
    List<Segment> outputs = manifest.outputs();
    if (log == Log.JOURNAL) {
      return manifest.lastSequence();
    }
    return outputs.isEmpty() ? 0 : outputs.get(outputs.size() - 1).last();
  }

  /**
   * Returns the segment that contains a record, or else the next segment. Returns null if there is
   * neither.
   */
  private Segment segmentFrom(long from) {
    return manifest.segments(log).stream().filter(it -> it.last() >= from).findFirst().orElse(null);
  }

  @Override
  public void skipGaps(LongLongConsumer listener) {
    onGap = listener;
  }

  private void refuseGap(long from, long to) {
    throw new JournalException(
        String.format(
            Locale.ROOT,
            "The backup %s lacks records %d to %d: the node had pruned them before they were"
                + " copied. Stop before that gap, or start after it (--from-snapshot).",
            backup,
            from,
            to));
  }

  @Override
  public boolean next() {
    try {
      while ((reader != null && reader.hasNext()) || openNextSegment()) {
        reader.readInto(record);
        if (record.sequence() >= next) {
          sequence = record.sequence();
          next = sequence + 1;
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new JournalException("cannot read the backup " + backup + ": " + e, e);
    }
  }

  private boolean openNextSegment() throws IOException {
    Segment segment = segmentFrom(next);
    if (segment != null && !Files.exists(backup.resolve(segment.name()))) {
      segment = replacementOf(segment);
    }
    long available = segment == null ? end() + 1 : segment.first();
    if (available > next) {
      onGap.accept(next, available - 1);
      next = available;
    }
    if (segment == null) {
      return false;
    }
    BackupSegmentReader opened = new BackupSegmentReader(backup, segment);
    finishedBytes = bytesRead();
    close();
    reader = opened;
    return true;
  }

  /** A running backup merges small segments, and drops old ones. */
  private Segment replacementOf(Segment missing) throws IOException {
    BackupManifest newest = BackupManifests.newest(backup);
    if (newest.segments(log).contains(missing)) {
      return missing;
    }
    manifest = newest;
    return segmentFrom(next);
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public DirectBuffer buffer() {
    return record.buffer();
  }

  @Override
  public int offset() {
    return record.offset();
  }

  @Override
  public int length() {
    return record.length();
  }

  @Override
  public RecordFlyweight record() {
    return record;
  }

  @Override
  public String clusterName() {
    return manifest.source().clusterName();
  }

  @Override
  public int nodeId() {
    return manifest.source().nodeId();
  }

  @Override
  public long firstSequence() {
    return firstSequence;
  }

  @Override
  public EpochTable epochs() {
    return log == Log.JOURNAL ? manifest.epochs().upTo(next - 1) : new EpochTable();
  }

  @Override
  public SkipTable skips() {
    return log == Log.JOURNAL ? manifest.skips() : SkipTable.NONE;
  }

  @Override
  public long epochBeforeSegment() {
    boolean isKnown = reader != null && log == Log.JOURNAL;
    return isKnown ? manifest.epochs().epochOf(reader.segment().first() - 1) : 0;
  }

  @Override
  public String segmentName() {
    return reader == null ? "" : reader.name();
  }

  @Override
  public long bytesRead() {
    return finishedBytes + (reader == null ? 0 : reader.position());
  }

  @Override
  public String tail() {
    return "";
  }

  @Override
  public void close() {
    CloseHelper.close(reader);
  }
}
