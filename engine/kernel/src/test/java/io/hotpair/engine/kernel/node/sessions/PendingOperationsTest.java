package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.ring.ClientBatch;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.Offers;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingOperationsTest {
  private static final int CAPACITY = 1024;
  private static final long SESSION = 7;

  private final ClientSequences clientSequences = new ClientSequences();
  private final PendingOperations pending = new PendingOperations(CAPACITY, clientSequences);
  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
  private final List<Long> taken = new ArrayList<>();
  private int room = Integer.MAX_VALUE;

  @BeforeEach
  void openSession() {
    clientSequences.onTaken(RecordKind.SESSION_OPEN, SESSION, 0);
  }

  @Test
  void shouldHandOverNoMoreThanTheLimitAtOnceAndAllInOrder() {
    add(1, 5);
    assertFalse(pending.drain(this::take, id -> true, 2));
    assertEquals(numbers(1, 2), taken);
    assertFalse(pending.drain(this::take, id -> true, 2));
    assertEquals(numbers(1, 4), taken);
    assertTrue(pending.drain(this::take, id -> true, 2));
    assertEquals(numbers(1, 5), taken);
  }

  @Test
  void shouldCountTheLimitOverTheEndOfItsBuffer() {
    // Each entry has 40 bytes, so the second batch of 20 wraps around the 1,024-byte buffer.
    add(1, 20);
    assertTrue(pending.drain(this::take, id -> true, 20));
    add(21, 40);
    assertFalse(pending.drain(this::take, id -> true, 19));
    assertEquals(numbers(1, 39), taken);
    assertTrue(pending.drain(this::take, id -> true, 19));
    assertEquals(numbers(1, 40), taken);
  }

  @Test
  void shouldHandOverAgainWhatWasRefused() {
    add(1, 5);
    room = 3;
    assertFalse(pending.drain(this::take, id -> true, 32));
    assertEquals(numbers(1, 3), taken);
    room = 5;
    assertTrue(pending.drain(this::take, id -> true, 32));
    assertEquals(numbers(1, 5), taken);
  }

  @Test
  void shouldDiscardSequencedOperations() {
    add(1, 5);
    clientSequences.onTaken(RecordKind.OPERATION, SESSION, 3);
    pending.trim(Integer.MAX_VALUE);
    assertTrue(pending.drain(this::take, id -> true, 32));
    assertEquals(numbers(4, 5), taken);
  }

  @Test
  void shouldDropOperationsWhenFull() {
    add(1, 40);
    assertTrue(pending.drain(this::take, id -> true, Integer.MAX_VALUE));
    assertTrue(!taken.isEmpty() && taken.size() <= CAPACITY / 40, "taken " + taken);
    assertEquals(numbers(1, taken.size()), taken);
  }

  @Test
  void shouldCountTheLimitInsideABatch() {
    pending.add(ClientBatch.of(SESSION, 1, 7));
    clientSequences.onTaken(RecordKind.OPERATION, SESSION, 2);
    assertEquals(0, pending.trim(Integer.MAX_VALUE));

    assertFalse(pending.drain(this::take, id -> true, 2));
    assertEquals(numbers(3, 4), taken);
    room = 3;
    assertFalse(pending.drain(this::take, id -> true, 32));
    room = 5;
    assertTrue(pending.drain(this::take, id -> true, 2));
    assertEquals(numbers(3, 7), taken);
  }

  @Test
  void shouldNotBeBlockedByALongBatchThatIsOutOfOrder() {
    pending.add(ClientBatch.of(SESSION, 2, 7));
    assertTrue(pending.drain(Offers::skipAll, id -> true, 2));
  }

  @Test
  void shouldDropABatchThatIsTooLongForTheQueue() {
    pending.add(ClientBatch.of(SESSION, 1, 20));
    assertTrue(pending.isEmpty());
  }

  @Test
  void shouldDiscardTheMessagesOfAClosedSession() {
    add(1, 2);
    pending.addClose(SESSION);
    clientSequences.onTaken(RecordKind.SESSION_CLOSE, SESSION, 0);
    assertEquals(3, pending.trim(Integer.MAX_VALUE));
  }

  @Test
  void shouldKeepACloseRequestUntilThereIsRoomForIt() {
    pending.addClose(SESSION);
    assertFalse(pending.drain(this::take, id -> false, 32));
    assertTrue(pending.drain(this::take, id -> id == SESSION, 32));
  }

  @Test
  void shouldScanInStepsAndKeepOnlyTheOperations() {
    pending.add(ClientBatch.of(SESSION, 1, 3));
    pending.addQuery(SESSION, 9, bytes, 0, Long.BYTES);
    add(4, 4);
    pending.addClose(SESSION);
    Limit limit = Capacities.PRODUCTION.with(Capacity.RELAY_SCAN, 4).get(Capacity.RELAY_SCAN);
    PendingOperations.Visitor visitor = (at, kind, message) -> taken.add(message.clientSequence());

    long position = pending.scan(0, limit, visitor);
    assertEquals(List.of(1L, 2L, 3L, 9L), taken);
    assertEquals(position, pending.scan(position, limit, (at, kind, message) -> false));
    assertEquals(pending.end(), pending.scan(position, limit, visitor));
    assertEquals(List.of(1L, 2L, 3L, 9L, 4L, 0L), taken);

    taken.clear();
    assertTrue(pending.drain(this::take, id -> false, 32));
    assertEquals(numbers(1, 4), taken);
  }

  private void add(long first, long last) {
    for (long i = first; i <= last; i++) {
      bytes.putLong(0, i);
      pending.add(new Offers().wrapOne(SESSION, i, bytes, 0, Long.BYTES));
    }
  }

  private void take(Offers offers) {
    for (; !offers.isEmpty() && taken.size() < room; offers.next()) {
      assertEquals(SESSION, offers.sessionId());
      assertEquals(Long.BYTES, offers.length());
      assertEquals(offers.clientSequence(), offers.buffer().getLong(offers.offset()));
      taken.add(offers.clientSequence());
      clientSequences.onTaken(RecordKind.OPERATION, SESSION, offers.clientSequence());
    }
  }

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }
}
