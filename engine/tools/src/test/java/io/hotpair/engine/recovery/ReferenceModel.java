package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.SessionInfo;
import io.hotpair.engine.service.Outputs;
import java.util.ArrayList;
import java.util.List;

/** The acknowledged history. It shrinks only by the loss that a procedure has stated (R1). */
final class ReferenceModel {
  private record Entry(long sequence, long state, long operation) {
    boolean hasOutput() {
      return operation > ChainService.INVALID;
    }
  }

  /** The operations of the named client, by client sequence. */
  private final List<Entry> entries = new ArrayList<>();

  private long generation;
  private long firstState;

  /** The number of outputs that retention was entitled to delete. */
  private int expired;

  /** Checks an answer, and adds its operation. */
  void onAnswer(long operation, Response answer) {
    assertEquals(entries.size() + 1, answer.clientSequence(), "the client sequence");
    assertTrue(answer.sequence() > lastSequence(), "a sequence number was used again");
    long state =
        operation <= ChainService.INVALID
            ? state()
            : ChainService.next(state(), operation, answer.buffer().getLong(Long.BYTES));
    entries.add(new Entry(answer.sequence(), state, operation));
    check(answer);
  }

  void onSkipped(long operation, long sequence) {
    assertTrue(sequence > lastSequence(), "a sequence number was used again");
    entries.add(new Entry(sequence, state(), operation));
  }

  /** Checks what the cluster remembers of the client's name. */
  void onOpened(SessionInfo session) {
    assertEquals(entries.size(), session.lastClientSequence(), "the operations that survived");
    assertTrue(
        session.generation() > generation,
        "the generation went from " + generation + " to " + session.generation());
    generation = session.generation();
    assertEquals(
        entries.reversed().stream()
            .limit(Cluster.SESSION_WINDOW)
            .filter(entry -> entry.operation >= 0)
            .count(),
        session.cachedResponses().size(),
        "the number of cached answers");
    session.cachedResponses().forEach(this::check);
  }

  private void check(Response answer) {
    Entry entry = entries.get((int) answer.clientSequence() - 1);
    assertEquals(entry.sequence, answer.sequence(), "the sequence of " + answer);
    assertEquals(entry.state, answer.buffer().getLong(0), "the state in " + answer);
  }

  /** Forgets the operations after a record, and returns whether there were any. */
  boolean loseAfter(long sequence) {
    boolean isLoss = entries.removeIf(entry -> entry.sequence > sequence);
    expired = Math.min(expired, outputs().size());
    return isLoss;
  }

  /** Keeps only the state, and returns it. */
  long forgetHistory() {
    firstState = state();
    loseAfter(0);
    return firstState;
  }

  void expireOutputs() {
    expired = outputs().size();
  }

  /** Accepts that a full output log has lost all but its newest outputs. */
  void onFullLog(int stored) {
    if (entries.stream().anyMatch(entry -> entry.operation == ChainService.BULKY)) {
      expired = Math.max(expired, outputs().size() - stored);
    }
  }

  /** Returns the number of newest outputs that have not expired, and fit into so many bytes. */
  int retainedOutputs(int bytes) {
    List<Entry> published = entries.stream().filter(Entry::hasOutput).toList();
    int first = published.size();
    for (int room = bytes; first > expired && room > 0; first--) {
      room -= published.get(first - 1).operation == ChainService.BULKY ? Outputs.MAX_LENGTH : 0;
    }
    return published.size() - first;
  }

  long lastSequence() {
    return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).sequence;
  }

  long state() {
    return entries.isEmpty() ? firstState : entries.get(entries.size() - 1).state;
  }

  List<Long> outputs() {
    return entries.stream().filter(Entry::hasOutput).map(Entry::state).toList();
  }
}
