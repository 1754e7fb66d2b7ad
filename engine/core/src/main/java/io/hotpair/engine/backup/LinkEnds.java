package io.hotpair.engine.backup;

import io.hotpair.engine.config.SystemSettings.Link;
import io.hotpair.engine.internal.snapshot.SnapshotPositions;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the sender of a link has published, and what its receiver has applied, from backups.
 */
final class LinkEnds {
  private final Function<String, List<String>> streamsOf;
  private final Map<String, List<String>> streams = new HashMap<>();
  private final Map<Path, SnapshotPositions> snapshots = new HashMap<>();
  private final Map<End, SentStream> sent = new HashMap<>();
  private final Map<End, Delivered> delivered = new HashMap<>();
  private final Map<Link, Long> unknownMoves = new HashMap<>();

  /** One end of a link, at a sequence number of that component. */
  private record End(Link link, long sequence) {}

  /** {@code streamsOf} returns the names of a component's streams. */
  LinkEnds(Function<String, List<String>> streamsOf) {
    this.streamsOf = streamsOf;
  }

  SentStream sent(Link link, RestorePoint sender) {
    return sent.computeIfAbsent(
        new End(link, sender.sequence()),
        end -> new SentStream(sender, snapshotOf(sender), streamId(link)));
  }

  /** Returns the link's position at the receiver's restore point. */
  Delivered delivered(Link link, RestorePoint receiver) {
    return delivered.computeIfAbsent(
        new End(link, receiver.sequence()), end -> replay(link, receiver, any -> true).position());
  }

  /**
   * Returns the receiver's latest sequence number, up to its restore point, at which the sender has
   * the link's position. If there is none since the receiver's snapshot, returns the sequence
   * number before that snapshot.
   */
  long latestWithin(SentStream sender, Link link, RestorePoint receiver) {
    return replay(link, receiver, sender::has).latestAccepted();
  }

  /**
   * Returns the sequence number of the receiver's first move back that is later than the sender's
   * backup, or {@link Long#MAX_VALUE}. That backup may be of the history that the move gave up. It
   * would then deliver outputs again whose effects the receiver has.
   */
  long firstMoveUnknownTo(RestorePoint sender, Link link, RestorePoint receiver) {
    return unknownMoves.computeIfAbsent(
        link, key -> findMoveAfter(sender.manifest().untilNs(), link, receiver));
  }

  private static long findMoveAfter(long timeNs, Link link, RestorePoint receiver) {
    long sessionId = LinkSession.idOf(link.source());
    long from =
        receiver.manifest().journal().stream()
            .filter(it -> it.lastNs() > timeNs)
            .mapToLong(Segment::first)
            .min()
            .orElse(receiver.sequence() + 1);
    try (JournalScan scan = receiver.scan(Log.JOURNAL, from)) {
      scan.skipGaps((first, last) -> {});
      while (scan.next() && scan.sequence() <= receiver.sequence()) {
        RecordFlyweight record = scan.record();
        if (record.kind() == RecordKind.LINK_MOVE
            && record.sessionId() == sessionId
            && record.timestampNs() > timeNs) {
          LinkMove move =
              LinkMove.decode(
                  RecordNumbers.storedLinkPosition(record),
                  record.buffer(),
                  record.payloadOffset());
          if (move.number() < move.formerNumber()) {
            return record.sequence();
          }
        }
      }
    }
    return Long.MAX_VALUE;
  }

  private record Replayed(Delivered position, long latestAccepted) {}

  /** Reads to the end, because a position that is not accepted may be moved back later (K3). */
  private Replayed replay(Link link, RestorePoint receiver, Predicate<Delivered> filter) {
    long sessionId = LinkSession.idOf(link.source());
    SnapshotPositions snapshot = snapshotOf(receiver);
    Delivered position = snapshot == null ? Delivered.NOTHING : Delivered.in(snapshot, sessionId);
    long sequence = receiver.baseSequence();
    boolean isAccepted = filter.test(position);
    long latest = isAccepted ? sequence : sequence - 1;
    try (JournalScan scan = receiver.scan(Log.JOURNAL, sequence + 1)) {
      while (sequence < receiver.sequence() && scan.next()) {
        RecordFlyweight record = scan.record();
        sequence = record.sequence();
        if (record.sessionId() == sessionId) {
          position = position.after(record);
          isAccepted = filter.test(position);
        }
        if (isAccepted) {
          latest = sequence;
        }
      }
    }
    return new Replayed(position, latest);
  }

  private long streamId(Link link) {
    int index = streams.computeIfAbsent(link.from(), streamsOf).indexOf(link.stream());
    if (index < 0) {
      throw BackupException.refusal(
          "The service of the component '%s' has no stream '%s'. Check system.link.",
          link.from(), link.stream());
    }
    return -1L - index;
  }

  private @Nullable SnapshotPositions snapshotOf(RestorePoint point) {
    BackupFile.Snapshot base = point.base();
    if (base == null) {
      return null;
    }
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
}
