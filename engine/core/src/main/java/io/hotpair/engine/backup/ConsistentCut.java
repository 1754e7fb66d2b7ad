package io.hotpair.engine.backup;

import io.hotpair.engine.config.SystemSettings.Link;
import io.hotpair.engine.internal.snapshot.SnapshotPositions;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Chooses mutually consistent restore points for the components of a system.
 *
 * <p>A link feeds the outputs of one component (the sender) to another component (the receiver).
 * Each component is backed up at a slightly different moment. The receiver's backup may therefore
 * contain an output that the sender's backup has not produced yet. The receiver's restore point
 * then moves back to just before that output, which may in turn move other components back.
 *
 * <p>A sender that is ahead of its receiver is harmless, provided that the sender still has the
 * undelivered outputs. The link delivers them after the restore (O9).
 */
final class ConsistentCut {
  private final Map<String, RestorePoint> points;
  private final List<Link> links = new ArrayList<>();
  private final Map<String, List<String>> streams = new HashMap<>();
  private final Map<Path, SnapshotPositions> snapshots = new HashMap<>();

  /**
   * The latest point to which a link's receiving component may be restored.
   *
   * @param sequence the sequence number of the receiver's last record.
   * @param number the number of the last output from the link that the receiver has applied at that
   *     record.
   */
  private record Received(long sequence, long number) {}

  private ConsistentCut(Map<String, RestorePoint> wanted) {
    points = new LinkedHashMap<>(wanted);
  }

  /**
   * Returns consistent restore points, keyed by component. Each point is as late as possible, but
   * no later than the component's point in {@code wanted}.
   */
  static Map<String, RestorePoint> of(
      Map<String, RestorePoint> wanted, List<Link> links, Function<String, List<String>> streams) {
    ConsistentCut cut = new ConsistentCut(wanted);
    cut.links.addAll(links);
    links.forEach(link -> cut.streams.computeIfAbsent(link.from(), streams));
    while (cut.moveReceiversBack()) {
      // Points only move back, so this ends.
    }
    links.forEach(cut::keepUndeliveredOutputs);
    return cut.points;
  }

  private boolean moveReceiversBack() {
    boolean hasMoved = false;
    for (Link link : links) {
      RestorePoint receiver = points.get(link.to());
      long limit = received(link, produced(link)).sequence();
      if (limit < receiver.sequence()) {
        points.put(
            link.to(),
            RestorePoint.find(receiver.backup(), receiver.manifest(), limit, Long.MAX_VALUE)
                .orElseThrow(() -> inconsistent(link, link.from())));
        hasMoved = true;
      }
    }
    return hasMoved;
  }

  /** Returns the number of the sender's last output on the link's stream. */
  private long produced(Link link) {
    RestorePoint sender = points.get(link.from());
    long streamId = streamId(link);
    long number = sender.base() == null ? 0 : snapshotOf(sender).lastNumber(streamId);
    OutputRecord output = new OutputRecord();
    try (JournalScan scan = sender.scan(Log.OUTPUTS, sender.baseOutputs() + 1)) {
      scan.skipGaps((from, to) -> {}); // a lower number is safe
      while (scan.next() && wrap(output, scan).madeBy() <= sender.sequence()) {
        number = output.stream() == streamId ? output.number() : number;
      }
    }
    return number;
  }

  /**
   * Returns the latest point at which a link's receiving component has applied no output with a
   * number above {@code maxNumber}.
   */
  private Received received(Link link, long maxNumber) {
    RestorePoint receiver = points.get(link.to());
    long sessionId = LinkSession.idOf(link.source());
    long number = receiver.base() == null ? 0 : snapshotOf(receiver).lastClientSequence(sessionId);
    if (number > maxNumber) {
      return new Received(receiver.baseSequence() - 1, 0);
    }
    long sequence = receiver.baseSequence();
    try (JournalScan scan = receiver.scan(Log.JOURNAL, sequence + 1)) {
      for (; sequence < receiver.sequence() && scan.next(); sequence++) {
        RecordFlyweight record = scan.record();
        if (record.kind() == RecordKind.OPERATION && record.sessionId() == sessionId) {
          if (record.clientSequence() > maxNumber) {
            break;
          }
          number = Math.max(number, record.clientSequence());
        }
      }
    }
    return new Received(sequence, number);
  }

  /**
   * Extends the restore of a link's sending component to include the outputs that the link has not
   * delivered yet. This only concerns outputs from before the sender's snapshot, because replay
   * recreates the later outputs.
   */
  private void keepUndeliveredOutputs(Link link) {
    RestorePoint sender = points.get(link.from());
    long next = received(link, Long.MAX_VALUE).number() + 1;
    if (sender.base() == null || snapshotOf(sender).lastNumber(streamId(link)) < next) {
      return;
    }
    List<Segment> run = sender.outputRun();
    for (int i = run.size() - 1; i >= 0; i--) {
      if (run.get(i).first() <= sender.baseOutputs() && contains(sender, run.get(i), link, next)) {
        points.put(link.from(), sender.needingOutput(run.get(i).first()));
        return;
      }
    }
    if (next > 1) {
      throw inconsistent(link, link.to());
    }
    // A link that has delivered nothing starts wherever the sender's log starts.
    points.put(link.from(), sender.needingOutput(1));
  }

  private boolean contains(RestorePoint sender, Segment segment, Link link, long number) {
    OutputRecord output = new OutputRecord();
    long streamId = streamId(link);
    try (JournalScan scan = sender.scan(Log.OUTPUTS, segment.first())) {
      while (scan.sequence() < segment.last() && scan.next()) {
        if (wrap(output, scan).stream() == streamId && output.number() == number) {
          return true;
        }
      }
    }
    return false;
  }

  private static OutputRecord wrap(OutputRecord output, JournalScan scan) {
    return output.wrap(scan.buffer(), scan.offset(), scan.length());
  }

  private long streamId(Link link) {
    int index = streams.get(link.from()).indexOf(link.stream());
    if (index < 0) {
      throw BackupException.refusal(
          "The service of the component '%s' has no stream '%s'. Check system.link.",
          link.from(), link.stream());
    }
    return -1L - index;
  }

  private SnapshotPositions snapshotOf(RestorePoint point) {
    BackupFile.Snapshot base = Objects.requireNonNull(point.base());
    return snapshots.computeIfAbsent(
        point.backup().resolve(base.name()),
        path -> {
          try {
            base.requirePresent(point.backup());
            return SnapshotPositions.read(path);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } catch (SnapshotException e) {
            throw base.corrupt(point.backup(), "a frame is invalid", e);
          }
        });
  }

  private static BackupException inconsistent(Link link, String lagging) {
    return BackupException.refusal(
        "The backups of '%s' and '%s' have no moment in common at or before the restore point: that"
            + " of '%s' is too old for the link %s. Nothing was written. Use backups of the same"
            + " period, or choose another time.",
        link.from(), link.to(), lagging, link.source());
  }
}
