package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sender of a scan's current record. A second scan follows the first on demand, from the
 * newest snapshot before that record. A gap or damage in the earlier records makes senders unknown,
 * and is no error. Not thread-safe.
 */
final class Senders implements AutoCloseable {
  private final Path directory;
  private final JournalScan leader;

  /** The snapshots after {@link #position}, newest first. */
  private final List<SnapshotStore.Entry> snapshots = new ArrayList<>();

  private SessionTable table = new SessionTable(true);
  private long position;
  private @Nullable JournalScan follower;

  /** The sessions in the next snapshot, or null until they are needed. */
  private @Nullable SessionTable ahead;

  /** Where each session id was last closed before that snapshot. An id can be used again. */
  private final Long2LongHashMap closedAt = new Long2LongHashMap(0);

  Senders(Path directory, JournalScan leader) {
    this.directory = directory;
    this.leader = leader;
    try {
      snapshots.addAll(new SnapshotStore(directory).list());
    } catch (SnapshotException e) {
      // The journal is still readable.
    }
  }

  /** Returns the current record's sender, or null unless it is an operation or closes a session. */
  @Nullable Sender current() {
    RecordFlyweight record = leader.record();
    boolean isOperation = record.kind() == RecordKind.OPERATION;
    if (!isOperation && record.kind() != RecordKind.SESSION_CLOSE) {
      return null;
    }
    long id = record.sessionId();
    if (LinkSession.isLink(id)) {
      return Sender.ANONYMOUS;
    }
    follow();
    Sender sender = table.senderOf(id);
    if (sender.name() != null || !isOperation) {
      return sender;
    }
    // A name is fixed before the first operation (G1), so a later snapshot has it too.
    if (ahead == null) {
      ahead = lookAhead();
    }
    Sender later = ahead.senderOf(id);
    return later.clientKey() != null && closedAt.get(id) < record.sequence() ? later : sender;
  }

  /** Returns the reason in the current SESSION_CLOSE record, or null if it has none. */
  @Nullable CloseReason closeReason() {
    follow();
    RecordFlyweight record = leader.record();
    return record.payloadLength() > 0 || table.hasCloseReasons()
        ? CloseRecord.decode(record.buffer(), record.payloadOffset(), record.payloadLength())
        : null;
  }

  /** Brings the table to the state before the current record. */
  private void follow() {
    long target = leader.sequence() - 1;
    restoreNewest(target);
    try {
      while (position < target) {
        if (follower == null) {
          follower = JournalScan.open(directory, position + 1);
          follower.skipGaps((first, last) -> {});
        }
        if (!follower.next() || follower.sequence() > target) {
          restartAt(target, new SessionTable(false));
          return;
        }
        if (follower.sequence() != position + 1) {
          replace(new SessionTable(false));
        }
        position = follower.sequence();
        table.apply(follower.record());
      }
    } catch (JournalException | IllegalStateException e) { // damage, or a newer rules version
      restartAt(target, new SessionTable(false));
    }
  }

  /** Every snapshot is worth restoring, because it has the names that the node has granted. */
  private void restoreNewest(long target) {
    while (!snapshots.isEmpty() && next().sequence() <= target) {
      SnapshotStore.Entry entry =
          snapshots.stream().filter(it -> it.sequence() <= target).findFirst().orElseThrow();
      snapshots.remove(entry);
      ahead = null;
      SessionTable restored = read(entry, leader);
      if (restored != null) {
        snapshots.removeIf(older -> older.sequence() <= target);
        restartAt(entry.sequence(), restored);
      }
    }
  }

  private SnapshotStore.Entry next() {
    return snapshots.get(snapshots.size() - 1);
  }

  /** Returns the next snapshot's sessions, or none unless the journal leads to that snapshot. */
  private SessionTable lookAhead() {
    closedAt.clear();
    SessionTable found = null;
    if (!snapshots.isEmpty()) {
      try (JournalScan scan = JournalScan.open(directory, leader.sequence())) {
        while (scan.sequence() < next().sequence() && scan.next()) {
          if (scan.fields().kind() == RecordKind.SESSION_CLOSE) {
            closedAt.put(scan.fields().sessionId(), scan.sequence());
          }
        }
        found = scan.firstSequence() <= leader.sequence() ? read(next(), scan) : null;
      } catch (JournalException e) {
        // The leader reports this gap or damage if it gets there.
      }
    }
    return found == null ? new SessionTable(false) : found;
  }

  /** Returns a snapshot's sessions, or null if it is unreadable or not of the scan's history. */
  private static @Nullable SessionTable read(SnapshotStore.Entry entry, JournalScan scan) {
    if (!entry.isIn(scan.epochs())) {
      return null;
    }
    try {
      SessionTable restored = new SessionTable(true);
      SnapshotHeader header = restored.restore(entry.path());
      boolean isOwn =
          header.cluster().equals(scan.clusterName())
              && header.epochs().isSameAs(scan.epochs().upTo(entry.sequence()));
      return isOwn ? restored : null;
    } catch (SnapshotException | IllegalStateException e) {
      return null;
    }
  }

  private void restartAt(long sequence, SessionTable start) {
    close();
    position = sequence;
    replace(start);
  }

  private void replace(SessionTable start) {
    table = start;
    ahead = null;
  }

  @Override
  public void close() {
    CloseHelper.close(follower);
    follower = null;
  }
}
