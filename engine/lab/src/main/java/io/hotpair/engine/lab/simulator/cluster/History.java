package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplacedRecords;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.GuestResult;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The global history of a simulation run: the records that the nodes have committed, applied and
 * answered so far. A node that contradicts this history violates an invariant.
 */
public final class History {
  private static final long NONE = 0;

  /** Stands for the sequence of an operation that must never be applied. */
  private static final long DROPPED = -1;

  /**
   * The largest clock error that may go undetected, plus the difference between two correct clocks.
   */
  private static final long MAX_CLOCK_ERROR_NS = HostClocks.AGREEING_NS + 1_000_000_000;

  private final LongArrayList committed = new LongArrayList();
  private final Known states = new Known();
  private final NavigableMap<Long, GuestResult> userResults = new TreeMap<>();
  private final Long2ObjectHashMap<SessionHistory> sessions = new Long2ObjectHashMap<>();
  private final Long2ObjectHashMap<SessionHistory> names = new Long2ObjectHashMap<>();
  private final Long2ObjectHashMap<Known> outputs = new Long2ObjectHashMap<>();
  private final Map<OutputName, Long> namedOutputs = new HashMap<>();
  private final Long2LongHashMap released = new Long2LongHashMap(NONE);

  /** The records that an accepted replay has replaced, by the loss epoch of its report. */
  private final Map<Long, ReplacedRecords.Range> replaced = new HashMap<>();

  private final UnsafeBuffer answer = new UnsafeBuffer(0, 0);
  private long releasedPosition;
  private long answered;
  private long lastAnswered;
  private boolean isTruncated;

  private record OutputName(long streamId, long lossEpoch, long number) {}

  private static final class SessionHistory {
    private final Known sequences = new Known();
    private final Known answers = new Known();
  }

  /** Stores the first value that was reported for each index. */
  private static final class Known {
    private final LongArrayList numbers = new LongArrayList();

    long at(long place) {
      return place < numbers.size() ? numbers.getLong((int) place) : NONE;
    }

    void forget(LongPredicate atIndex) {
      for (int i = 0; i < numbers.size(); i++) {
        if (atIndex.test(i)) {
          numbers.setLong(i, NONE);
        }
      }
    }

    /** Stores the value unless the index already has one, and returns the stored value. */
    long keep(long place, long number) {
      while (numbers.size() <= place) {
        numbers.addLong(NONE);
      }
      if (numbers.getLong((int) place) == NONE) {
        numbers.setLong((int) place, number);
      }
      return numbers.getLong((int) place);
    }
  }

  /**
   * Adds a committed record to the history. Fails the run if a different record was committed at
   * the same sequence.
   */
  void onCommitted(String node, long sequence, long digest) {
    if (sequence <= committed.size()) {
      if (committed.getLong((int) sequence - 1) != digest) {
        throw new Violation(
            "one-operation-per-sequence",
            node + " commits another record at sequence " + sequence + " than was committed there");
      }
    } else if (sequence == committed.size() + 1) {
      committed.addLong(digest);
    } else {
      throw new IllegalStateException("a hole in the history before " + sequence);
    }
  }

  /** Checks that a committed record ends a session for a lost history only after such a loss. */
  void checkCloseReason(String node, byte[] bytes) {
    RecordFlyweight record = new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
    if (!isTruncated
        && record.kind() == RecordKind.SESSION_CLOSE
        && CloseRecord.decode(record.buffer(), record.payloadOffset(), record.payloadLength())
            == CloseReason.HISTORY_LOST) {
      throw new Violation(
          "losses-are-real", node + " closes a session for a loss that never happened");
    }
  }

  /** Returns the last committed record, up to {@code limit}, that a directory has. */
  public long sharedWith(SimDisk disk, long limit) {
    long shared = Math.min(limit, Math.min(disk.last(), committed()));
    while (shared >= disk.first() && disk.digest(shared) != committed.getLong((int) shared - 1)) {
      shared--;
    }
    return shared;
  }

  /** Forgets the records after {@code last}, whose loss an operator has confirmed (R1). */
  void truncate(long last) {
    isTruncated = true;
    while (committed.size() > last) {
      committed.removeAt(committed.size() - 1);
    }
    states.forget(sequence -> sequence > last);
    userResults.tailMap(last, false).clear();
    outputs.values().forEach(stream -> stream.forget(number -> stream.at(number) > last));
    for (SessionHistory session : sessions.values()) {
      session.answers.forget(number -> session.sequences.at(number) > last);
      session.sequences.forget(number -> session.sequences.at(number) > last);
    }
    lastAnswered = Math.min(lastAnswered, last);
  }

  /** Checks that a node's time is close enough to the true time. */
  void onTime(String node, long aheadNs) {
    if (Math.abs(aheadNs) > MAX_CLOCK_ERROR_NS) {
      throw new Violation("time-stays-true", node + "'s time is " + aheadNs + " ns ahead");
    }
  }

  /**
   * Adds an applied operation to the history. Checks that the operation is applied exactly once and
   * in its client's order, and that all nodes reach the same state.
   */
  void onApplied(String node, Operation operation, long stateHash, long trueNs) {
    long sequence = operation.sequence();
    // The timestamp may be old, because an operation can be applied long after it was sequenced.
    onTime(node, Math.max(0, operation.timestampNs() - trueNs));
    if (states.keep(sequence, stateHash) != stateHash) {
      throw new Violation(
          "one-history", node + " applied another history up to sequence " + sequence);
    }
    if (LinkSession.isLink(operation.sessionId())) {
      return; // LinkChecks knows where an operator has moved the numbers
    }
    SessionHistory session = session(operation.sessionId());
    long clientSequence = operation.clientSequence();
    boolean isInProcess = SessionIds.isInProcess(operation.sessionId());
    int numberAt = operation.offset() + SimService.NUMBER_OFFSET;
    if (isInProcess && operation.buffer().getLong(numberAt) != clientSequence) {
      throw new Violation(
          "applied-as-submitted", node + " applied a changed operation at sequence " + sequence);
    }
    // An in-process session continues after a dropped operation, or after an earlier session.
    if (!isInProcess && clientSequence > 1 && session.sequences.at(clientSequence - 1) == NONE) {
      throw new Violation(
          "in-the-senders-order",
          node + " applied operation " + clientSequence + " and never the one before it");
    }
    long appliedAt = session.sequences.keep(clientSequence, sequence);
    if (appliedAt != sequence) {
      throw new Violation(
          "exactly-once",
          node
              + " applied operation "
              + clientSequence
              + " of session "
              + operation.sessionId()
              + " at "
              + sequence
              + " and at "
              + appliedAt);
    }
  }

  /**
   * Adds a node's answer to the history. Checks that the operation was applied, and that all
   * answers to the operation are equal.
   */
  void onAnswer(String node, long sessionId, long clientSequence, long sequence, byte[] bytes) {
    SessionHistory session = session(sessionId);
    answer.wrap(bytes);
    long digest = Mix.of(sequence, answer, 0, bytes.length) | 1;
    if (session.answers.at(clientSequence) == NONE) {
      answered++;
      lastAnswered = Math.max(lastAnswered, sequence);
    }
    if (session.answers.keep(clientSequence, digest) != digest) {
      throw new Violation(
          "one-answer",
          node + " answers operation " + clientSequence + " at " + sequence + " in another way");
    }
    if (session.sequences.at(clientSequence) != sequence) {
      throw new Violation(
          "answered-is-applied", node + " answers what was not applied at " + sequence);
    }
  }

  /** Checks that an operation which is reported as dropped is never applied (C1). */
  void onDropped(String node, long sessionId, long clientSequence) {
    if (session(sessionId).sequences.keep(clientSequence, DROPPED) != DROPPED) {
      throw new Violation(
          "one-true-callback", node + " drops the applied operation " + clientSequence);
    }
  }

  /** Returns the first result that any instance of the user's service has had at a sequence. */
  GuestResult firstResult(long sequence, GuestResult result) {
    return userResults.computeIfAbsent(sequence, key -> result);
  }

  /**
   * Checks that an output received by a subscriber matches the history. Each output contains the
   * state hash after the operation that produced the output.
   */
  void onOutput(String name, long streamId, long number, long madeBy, long stateHash) {
    if (!hasState(madeBy, stateHash)) {
      throw new Violation(
          "outputs-are-history",
          name + " takes output " + number + ", which record " + madeBy + " never made");
    }
    long known = outputs.computeIfAbsent(streamId, id -> new Known()).keep(number, madeBy);
    if (known != madeBy) {
      throw new Violation(
          "outputs-are-history",
          name + " takes output " + number + " of record " + madeBy + ", it was of " + known);
    }
  }

  /** Checks that a loss epoch and a number name one output, even across lost histories (O11). */
  void onOutputIn(long lossEpoch, long streamId, long number, long madeBy, long stateHash) {
    if (replaced.containsKey(lossEpoch) && replaced.get(lossEpoch).contains(madeBy)) {
      throw new Violation(
          "one-output-per-name", "an output of the replaced record " + madeBy + " is served");
    }
    OutputName name = new OutputName(streamId, lossEpoch, number);
    if (lossEpoch != 0 && namedOutputs.computeIfAbsent(name, key -> stateHash) != stateHash) {
      throw new Violation("one-output-per-name", "two different outputs are " + name);
    }
  }

  void onReplaced(long lossEpoch, long first, long last) {
    replaced.put(lossEpoch, new ReplacedRecords.Range(first, last));
  }

  /** The record of an output that no subscriber has received is unknown. */
  private boolean mayBeReplaced(long streamId, long number) {
    long madeBy = madeBy(streamId, number);
    return replaced.values().stream().anyMatch(range -> madeBy == NONE || range.contains(madeBy));
  }

  /** Returns the record that has produced an output, or 0 if no subscriber has received it. */
  long madeBy(long streamId, long number) {
    return outputs.containsKey(streamId) ? outputs.get(streamId).at(number) : NONE;
  }

  boolean hasState(long sequence, long stateHash) {
    return states.at(sequence) == stateHash;
  }

  /** Returns whether a service has been given the operation at a sequence. */
  boolean isApplied(long sequence) {
    return states.at(sequence) != NONE;
  }

  /** Returns whether a node has pruned an output, or cannot read it. */
  boolean isReleased(long streamId, long number) {
    return number <= released.get(streamId);
  }

  /** Records that the outputs up to a position may be lost, because they are expired or corrupt. */
  void onOutputsReleased(SimDisk log, long upTo) {
    releasedPosition = Math.max(releasedPosition, upTo);
    for (long position = log.first(); position <= upTo; position++) {
      OutputRecord output = log.output(position);
      released.put(output.stream(), Math.max(output.number(), released.get(output.stream())));
    }
  }

  /** Returns the last position that any node has pruned, or cannot read. */
  long releasedPosition() {
    return releasedPosition;
  }

  /** Checks that retention or corruption explains where a node's output log begins. */
  void onLogStart(String node, long first) {
    if (first > releasedPosition + 1) {
      throw new Violation("outputs-are-kept", node + " lacks the outputs before " + first);
    }
  }

  /**
   * Checks that retention or corruption explains the range of outputs that a subscriber cannot get.
   */
  void onOutputsMissing(String name, long streamId, long from, long to) {
    if (!isReleased(streamId, to) && !mayBeReplaced(streamId, to)) {
      throw new Violation("outputs-are-kept", name + " cannot get outputs " + from + " to " + to);
    }
  }

  /** Makes a named client's new session share one history with its earlier sessions. */
  void continues(long sessionId, long numbering) {
    sessions.put(sessionId, names.computeIfAbsent(numbering, key -> new SessionHistory()));
  }

  private SessionHistory session(long sessionId) {
    return sessions.computeIfAbsent(sessionId, id -> new SessionHistory());
  }

  /** Returns the highest sequence that any node has committed. */
  public long committed() {
    return committed.size();
  }

  /** Returns the highest sequence that was answered. */
  long lastAnswered() {
    return lastAnswered;
  }

  public long answered() {
    return answered;
  }
}
