package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.SessionInfo;
import java.util.ArrayList;
import java.util.List;

/** The acknowledged history. It shrinks only by the loss that a procedure has stated (R1). */
final class ReferenceModel {
  private record Entry(long sequence, long state, boolean isSkipped) {}

  /** The operations of the named client, by client sequence. */
  private final List<Entry> entries = new ArrayList<>();

  private long generation;

  /** Checks an answer, and adds its operation. A negative operation must have been skipped. */
  void onAnswer(long operation, Response answer) {
    assertEquals(entries.size() + 1, answer.clientSequence(), "the client sequence");
    assertTrue(answer.sequence() > lastSequence(), "a sequence number was used again");
    boolean isSkipped = operation < 0;
    long state =
        isSkipped
            ? state()
            : ChainService.next(state(), operation, answer.buffer().getLong(Long.BYTES));
    entries.add(new Entry(answer.sequence(), state, isSkipped));
    check(answer);
  }

  /** Checks what the cluster remembers of the client's name. */
  void onOpened(SessionInfo session) {
    assertEquals(entries.size(), session.lastClientSequence(), "the operations that survived");
    assertTrue(
        session.generation() > generation,
        "the generation went from " + generation + " to " + session.generation());
    generation = session.generation();
    assertEquals(
        Math.min(entries.size(), Cluster.SESSION_WINDOW),
        session.cachedResponses().size(),
        "the number of cached answers");
    session.cachedResponses().forEach(this::check);
  }

  private void check(Response answer) {
    Entry entry = entries.get((int) answer.clientSequence() - 1);
    assertEquals(entry.sequence, answer.sequence(), "the sequence of " + answer);
    if (entry.isSkipped) {
      assertEquals(0, answer.bytes().length, "the length of a skipped operation's answer");
    } else {
      assertEquals(entry.state, answer.buffer().getLong(0), "the state in " + answer);
    }
  }

  /** Forgets the operations after a record, and returns whether there were any. */
  boolean loseAfter(long sequence) {
    return entries.removeIf(entry -> entry.sequence > sequence);
  }

  long lastSequence() {
    return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).sequence;
  }

  long state() {
    return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).state;
  }

  List<Long> outputs() {
    return entries.stream().filter(entry -> !entry.isSkipped).map(Entry::state).toList();
  }
}
