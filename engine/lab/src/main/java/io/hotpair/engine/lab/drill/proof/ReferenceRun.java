package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Applies a journal to a new service instance, and compares every answer with the answer that the
 * client received. Runs on one thread, without the replication pipeline.
 */
public final class ReferenceRun implements AnswerOutput {
  private static final long NO_END = Long.MAX_VALUE;

  private final long sessionId;
  private final AnswerLog answers;
  private final List<OutputSink> outputs;
  private final BitSet applied = new BitSet();
  private long mismatched;
  private long repeated;
  private long uncompared;
  private String firstMismatch;
  private final Map<Long, Long> digests = new HashMap<>();

  private ReferenceRun(long sessionId, AnswerLog answers, List<OutputSink> outputs) {
    this.sessionId = sessionId;
    this.answers = answers;
    this.outputs = outputs;
  }

  /**
   * The result of a reference run. The counts are defined in {@link ClientEvidence}.
   *
   * @param digest the digest of the state after the last record
   * @param digests the digest after each node's last applied record, keyed by sequence number
   * @param hasStateChanged whether any operation has changed the state
   */
  public record Result(
      long digest,
      Map<Long, Long> digests,
      long mismatched,
      long repeated,
      String firstMismatch,
      long uncompared,
      boolean hasStateChanged) {
    public long digestAt(long sequence) {
      return digests.getOrDefault(sequence, digest);
    }
  }

  /**
   * Performs a reference run from record 1, or from a snapshot if the journal has been pruned.
   *
   * @param ends the last applied sequence of each node, or 0 for a node whose sequence is unknown.
   *     The run stops at the highest of these sequences, because no node applied later records. If
   *     all sequences are unknown, the run continues to the end of the journal.
   * @param outputs the receivers of the service's outputs
   */
  public static Result of(
      ProvenJournal journal,
      ReplicatedService service,
      int sessionWindow,
      long sessionId,
      AnswerLog answers,
      Collection<Long> ends,
      List<OutputSink> outputs) {
    ReferenceRun run = new ReferenceRun(sessionId, answers, outputs);
    ReplicatedState state = new ReplicatedState(service, run, sessionWindow);
    SkipTable skips = journal.reader().skips();
    state.skipping(() -> skips);
    journal.snapshot().ifPresent(file -> run.begin(file, state));
    long end =
        ends.stream().mapToLong(Long::longValue).filter(last -> last > 0).max().orElse(NO_END);
    StateWatch watch = new StateWatch(service);
    RecordFlyweight record = new RecordFlyweight();
    RecordPlayer player = new RecordPlayer(record);
    try (JournalCursor cursor = journal.reader().cursor(journal.begin() + 1)) {
      while (cursor.next() && cursor.sequence() <= end) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        watch.run(record.kind() == RecordKind.OPERATION, () -> player.apply(state));
        if (ends.contains(cursor.sequence())) {
          run.digests.put(cursor.sequence(), state.digest());
        }
      }
    }
    watch.finish();
    run.findUnrecorded();
    outputs.forEach(sink -> sink.end(state.outputStreams()));
    return new Result(
        state.digest(),
        run.digests,
        run.mismatched,
        run.repeated,
        run.firstMismatch,
        run.uncompared,
        watch.hasChanged());
  }

  private void begin(SnapshotFile snapshot, ReplicatedState state) {
    snapshot.restore(state);
    if (!answers.senders().isEmpty()) {
      applied.or(answers.senders().containedIn(state));
      if (answers.isOrderStrict()) { // the state forgets sessions that were closed long ago
        applied.set(1, Math.max(1, applied.length()));
      }
      uncompared = applied.cardinality();
      return;
    }
    snapshot.forEachSession((id, last) -> {
      if (id == sessionId) {
        applied.set(1, (int) last + 1);
        uncompared = last;
      }
    });
  }

  @Override
  public void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (answers.senders().isEmpty()) {
      if (session.id() == sessionId) {
        compare(clientSequence, sequence, buffer, length);
      }
    } else if (session.isRemote()) {
      // The senders are the only clients.
      int number = answers.senders().numberOf(session.id(), clientSequence);
      int next = Math.max(1, applied.length());
      if (answers.isOrderStrict() && number != next) {
        mismatch("record " + sequence + " of " + session.sender() + " is not operation " + next);
      } else if (number == 0) {
        mismatch(
            "record "
                + sequence
                + " of "
                + session.sender()
                + " is no operation that was waiting for an answer");
      } else {
        compare(number, sequence, buffer, length);
      }
    }
  }

  private void compare(long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (applied.get((int) clientSequence)) {
      repeated++;
      return;
    }
    applied.set((int) clientSequence);
    answers.recorded(clientSequence, sequence);
    if (!answers.isOffered(clientSequence)) {
      mismatch("operation " + clientSequence + " was never offered, but is in the journal");
    } else if (answers.isAnswered(clientSequence)
        && !answers.isAnswer(clientSequence, buffer, length)) {
      mismatch("the answer to operation " + clientSequence + " (record " + sequence + ") differs");
    }
  }

  private void mismatch(String what) {
    mismatched++;
    if (firstMismatch == null) {
      firstMismatch = what;
    }
  }

  /** Reports each acknowledged operation that is missing from the journal. */
  private void findUnrecorded() {
    for (int i = 1; i <= answers.capacity(); i++) {
      if (answers.isAnswered(i) && !applied.get(i)) {
        mismatch("operation " + i + " was answered, but is not in the journal");
      }
    }
  }

  @Override
  public void onOutput(OutputRecord output) {
    outputs.forEach(sink -> sink.onOutput(output));
  }
}
