package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.SnapshotPositions;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.scan.JournalScan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The outputs that a link's sender has published on one stream, up to the sender's restore point. A
 * backup can have many days of outputs, so those before the snapshot are read only on demand,
 * newest first.
 */
final class SentStream {
  private final RestorePoint point;
  private final long streamId;
  private final OutputRecord output = new OutputRecord();

  /** The number of the last output in each epoch. It has every epoch from {@link #knownFrom} on. */
  private final Map<Long, Long> lastInEpoch = new HashMap<>();

  /** The unread segments with outputs from before the snapshot, newest first. */
  private final Deque<Segment> unread = new ArrayDeque<>();

  private final long lastInSnapshot;
  private long last;

  /** The lowest number from which on the epochs of all outputs are known, and its epoch. */
  private long knownFrom;

  private long knownFromEpoch;

  /** The lowest number that was found before the snapshot, and the start of its segment. */
  private long firstFound;

  private long firstFoundIn;

  /** Reads the outputs after the snapshot, which is null if the restore point has none. */
  SentStream(RestorePoint point, @Nullable SnapshotPositions snapshot, long streamId) {
    this.point = point;
    this.streamId = streamId;
    lastInSnapshot = snapshot == null ? 0 : snapshot.lastNumber(streamId);
    knownFrom = lastInSnapshot;
    knownFromEpoch = snapshot == null ? 0 : snapshot.lastEpoch(streamId);
    firstFound = lastInSnapshot + 1;
    add(knownFrom, knownFromEpoch);
    point.outputRun().stream()
        .filter(it -> it.first() <= point.baseOutputs())
        .forEach(unread::push);
    try (JournalScan scan = point.scan(Log.OUTPUTS, point.baseOutputs() + 1)) {
      scan.skipGaps((from, to) -> {}); // a lower number is safe
      while (scan.next() && wrap(scan).madeBy() <= point.sequence()) {
        addOutput();
      }
    }
  }

  /**
   * Returns whether a link's position is in this history. Numbers alone cannot show that: a sender
   * that has lost outputs uses their numbers again, in another epoch (O6).
   */
  boolean has(Delivered position) {
    if (position.number() == 0) {
      return true;
    }
    if (position.number() > last || isOfOtherLineage(position)) {
      return false;
    }
    long epoch = position.epoch();
    while (epoch != 0 && epoch < knownFromEpoch && position.number() < knownFrom) {
      if (!readEarlier()) {
        return true; // the output is deleted, so only its number can be compared
      }
    }
    return epoch == 0 || position.number() <= lastInEpoch.getOrDefault(epoch, 0L);
  }

  /** Returns whether a position is in a cluster that was created independently of the sender. */
  boolean isOfOtherLineage(Delivered position) {
    long clusterId = point.manifest().source().clusterId();
    return position.clusterId() != 0 && Lineage.of(position.clusterId()) != Lineage.of(clusterId);
  }

  /**
   * Returns the position from which the output log must be restored, so that the sender can deliver
   * an output and all later ones. Returns empty if the backup lacks that output.
   */
  OptionalLong logPositionFor(long number) {
    if (number > lastInSnapshot) {
      return OptionalLong.of(Long.MAX_VALUE); // replay recreates it
    }
    while (number < firstFound) {
      if (!readEarlier()) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(firstFoundIn);
  }

  private boolean readEarlier() {
    Segment segment = unread.poll();
    if (segment == null) {
      return false;
    }
    long end = Math.min(segment.last(), point.baseOutputs());
    try (JournalScan scan = point.scan(Log.OUTPUTS, segment.first())) {
      while (scan.sequence() < end && scan.next()) {
        if (wrap(scan).stream() == streamId && output.number() < firstFound) {
          firstFound = output.number();
          firstFoundIn = segment.first();
          knownFrom = firstFound - 1;
          knownFromEpoch = output.previousEpoch();
        }
        addOutput();
      }
    }
    return true;
  }

  private void addOutput() {
    if (output.stream() == streamId) {
      add(output.number() - 1, output.previousEpoch());
      add(output.number(), output.epoch());
    }
  }

  private void add(long number, long epoch) {
    lastInEpoch.merge(epoch, number, Math::max);
    last = Math.max(last, number);
  }

  private OutputRecord wrap(JournalScan scan) {
    return output.wrap(scan.buffer(), scan.offset(), scan.length());
  }
}
