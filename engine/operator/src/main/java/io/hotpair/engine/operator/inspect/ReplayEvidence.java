package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.storage.DigestFile;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.replay.ReplayOutput;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.scan.JournalScan;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Compares a replay with what the node has stored, because another build can replay the same
 * journal differently. The output log confirms outputs. Answers are not stored, but a stored digest
 * covers every earlier answer and output. Not thread-safe.
 */
final class ReplayEvidence implements AutoCloseable {
  private final Deque<SnapshotStore.Entry> snapshotsAhead = new ArrayDeque<>();
  private final OutputRecord logged = new OutputRecord();
  private final UnsafeBuffer loggedBytes = new UnsafeBuffer();

  /** Read in advance, because a running node deletes its snapshots during a long replay. */
  private final @Nullable Long newestDigest;

  /**
   * These confirm a period sooner than the next snapshot. A stale or torn one only fails to match.
   */
  private final NavigableMap<Long, Long> digests;

  private @Nullable JournalScan log;
  private LogState logState = LogState.ENDED;
  private Map.@Nullable Entry<Long, Long> nextDigest;
  private long nextPosition;
  private long digestMatched;
  private long outputMatched;
  private long lastUnlogged;
  private @Nullable String difference;

  private enum LogState {
    AT_OUTPUT,
    ENDED,
    UNREADABLE
  }

  ReplayEvidence(Path directory, @Nullable ReplayStart start) {
    digestMatched = start == null ? 0 : start.sequence();
    new SnapshotStore(directory)
        .list().stream().filter(it -> it.sequence() > digestMatched).forEach(snapshotsAhead::push);
    newestDigest = hasSnapshotAhead() ? digestOf(snapshotsAhead.getLast()) : null;
    digests = DigestFile.read(directory);
    nextDigest = digests.higherEntry(digestMatched);
    nextPosition =
        start == null ? 1 : SnapshotFile.verify(start.path(), Pacer.none()).outputs() + 1;
    if (Files.isDirectory(Records.outputsIn(directory))) {
      try {
        log = JournalScan.open(Records.outputsIn(directory), nextPosition);
        log.skipGaps((first, last) -> {});
        readLog();
      } catch (JournalException e) {
        logState = LogState.UNREADABLE;
      }
    }
  }

  private void readLog() {
    try {
      logState = log.next() ? LogState.AT_OUTPUT : LogState.ENDED;
      if (logState == LogState.AT_OUTPUT) {
        logged.wrap(log.buffer(), log.offset(), log.length());
      }
    } catch (JournalException e) {
      logState = LogState.UNREADABLE; // a snapshot can still confirm the outputs
    }
  }

  void onOutput(ReplayOutput output) {
    long position = nextPosition++;
    if (logState != LogState.AT_OUTPUT || logged.position() != position) {
      lastUnlogged = output.sequence();
      return;
    }
    loggedBytes.wrap(logged.buffer(), logged.offset(), logged.length());
    if (logged.madeBy() == output.sequence()
        && Math.max(logged.stream(), ReplayOutput.NO_OWNER) == output.owner()
        && logged.number() == output.number()
        && loggedBytes.compareTo(output.bytes()) == 0) {
      outputMatched = output.sequence();
    } else {
      differ("the output log at record " + output.sequence());
    }
    readLog();
  }

  void endRecord(JournalReplay replay) {
    long sequence = replay.sequence();
    if (logState == LogState.AT_OUTPUT && logged.madeBy() <= sequence) {
      differ("the output log at record " + logged.madeBy());
    } else if (hasLostNextOutput()) {
      lastUnlogged = sequence; // the node may have published an output that this build omits
    }
    if (nextDigest != null && nextDigest.getKey() == sequence) {
      boolean isEqual = nextDigest.getValue() == replay.state().digest();
      if (isEqual) {
        digestMatched = sequence;
      }
      // After a mismatch, a later match may come from another build that has replayed the journal.
      nextDigest = isEqual ? digests.higherEntry(sequence) : null;
    }
    while (hasSnapshotAhead() && snapshotsAhead.peek().sequence() == sequence) {
      compare(snapshotsAhead.pop(), replay);
    }
  }

  private boolean hasLostNextOutput() {
    return switch (logState) {
      case AT_OUTPUT -> logged.position() > nextPosition;
      case ENDED -> log == null || log.firstSequence() > nextPosition;
      case UNREADABLE -> true;
    };
  }

  private void compare(SnapshotStore.Entry entry, JournalReplay replay) {
    Long digest = hasSnapshotAhead() ? digestOf(entry) : newestDigest;
    if (digest != null && digest == replay.state().digest()) {
      digestMatched = entry.sequence();
    } else if (digest != null) {
      differ("the snapshot of record " + entry.sequence());
    }
  }

  /** Returns null if the snapshot is corrupt or has been deleted. It then confirms nothing. */
  private static @Nullable Long digestOf(SnapshotStore.Entry entry) {
    try {
      return SnapshotFile.verify(entry.path(), Pacer.none()).header().digest();
    } catch (SnapshotException | UncheckedIOException e) {
      return null;
    }
  }

  private void differ(String from) {
    if (difference == null) {
      difference = from;
    }
  }

  /** Returns the first thing from which the replay has differed, or null. */
  @Nullable String difference() {
    return difference;
  }

  boolean hasDigestAhead() {
    return nextDigest != null || hasSnapshotAhead();
  }

  private boolean hasSnapshotAhead() {
    return !snapshotsAhead.isEmpty();
  }

  /** Returns the record up to which all answers and outputs are those of the node. */
  long digestMatched() {
    return digestMatched;
  }

  /** Returns the last record whose outputs the output log could not confirm, or 0. */
  long lastUnlogged() {
    return lastUnlogged;
  }

  /** Returns the last record that the node is known to have applied, which implies its commit. */
  long committed() {
    return Math.max(digestMatched, outputMatched);
  }

  @Override
  public void close() {
    CloseHelper.close(log);
  }
}
