package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.journal.record.RunCursor;
import io.hotpair.journal.sbe.NameAction;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests T4: a run shares one slot, but every bound counts its operations. */
class RunsInTheRingTest {
  private static final int SIZE = 64;
  private static final long SESSION = 7;

  private final OperationRing ring = TestRings.of(SIZE, 1024);
  private final SlotPublisher publisher = new SlotPublisher(ring);

  @Test
  void shouldCountOperationsAgainstTheRingAndSplitARunThere() {
    long free = ring.freeForClients();
    Offers offers = ClientBatch.of(SESSION, 1, SIZE);

    assertTrue(publisher.operations(offers));

    assertSame(ring.slot(0), ring.slot(free - 1));
    assertEquals(free, ring.slot(0).count());
    assertEquals(free + 1, offers.clientSequence());
    assertFalse(publisher.operations(offers));
  }

  @Test
  void shouldGiveALongOperationASlotOfItsOwn() {
    Offers offers = ClientBatch.ofLengths(SESSION, 1, 0, 253, 254, 253, 8);
    List<Integer> counts = new ArrayList<>();
    while (!offers.isEmpty()) {
      publisher.operations(offers);
      counts.add(ring.slot(ring.lastPublished()).count());
    }
    assertEquals(List.of(2, 1, 2), counts);
  }

  @Test
  void shouldFindEachOperationOfARunThatAwaitsItsAnswer() {
    WaitingRequests waiting = new WaitingRequests(ring);
    publisher.operations(ClientBatch.of(SESSION, 1, 9));
    ring.applied().set(1);
    ring.slot(0).keepOnly(5);

    assertEquals(
        List.of(3L, 4L, 5L),
        LongStream.rangeClosed(1, 10)
            .filter(it -> waiting.hasOperation(SESSION, it))
            .boxed()
            .toList());
  }

  @Test
  void shouldFindOnlyAnEqualNameRequestThatAwaitsItsReply() {
    WaitingRequests waiting = new WaitingRequests(ring);
    NameRequest request = new NameRequest(NameAction.OPEN, "desk", 0, SESSION, 0);
    publisher.operations(ClientBatch.of(SESSION + 1, 1, 3));
    publisher.sessionName(SESSION, request);

    assertTrue(waiting.hasName(SESSION, request));
    assertFalse(waiting.hasName(SESSION, new NameRequest(NameAction.OPEN, "desk", 4, SESSION, 0)));
    assertFalse(waiting.hasName(SESSION + 1, request));
    assertFalse(waiting.hasOpening(SESSION));
    ring.applied().set(ring.lastPublished());
    assertFalse(waiting.hasName(SESSION, request));
  }

  @ParameterizedTest
  @CsvSource({"4, 5, 3", "6, 7, 1", "7, 8, 0", "20, 8, 0"})
  void shouldSkipTheOffersUpToAClientSequence(long last, long next, int left) {
    Offers offers = ClientBatch.of(SESSION, 5, 3);

    offers.skipThrough(last);

    assertEquals(next, offers.clientSequence());
    assertEquals(left, offers.count());
  }

  /** The ring stays full, so each freed position is written again at once. */
  @Test
  void shouldKeepEveryOperationUntilItsOwnPositionIsFreed() {
    SplittableRandom random = new SplittableRandom(1);
    int[] sizes = {0, 8, 63, 64, 253, 253, 253, 253, 253, 253, 253, 253, 253, 253, 300};
    int[] lengths = random.ints(20_000, 0, sizes.length).map(at -> sizes[at]).toArray();
    Offers offers = ClientBatch.ofLengths(SESSION, 0, lengths);
    RunCursor record = new RunCursor();
    long position = 0;
    while (position < lengths.length) {
      while (!offers.isEmpty() && ring.freeForRecords() > 0 && publisher.operations(offers)) {
        assertEquals(offers.clientSequence() - 1, ring.lastPublished());
      }
      while (ring.lastPublished() >= position) {
        RingSlot slot = ring.slot(position);
        assertTrue(slot.indexOf(position) == 0 ? !record.wrap(slot, 0).isAtEnd() : record.next());
        byte[] bytes = new byte[record.payloadLength()];
        record.buffer().getBytes(record.payloadOffset(), bytes);
        assertEquals(position, record.clientSequence());
        assertArrayEquals(ClientBatch.payload(position, lengths[(int) position]), bytes);
        ring.replicated().set(position);
        ring.applied().set(position++);
        if (random.nextInt(20) == 0) {
          break;
        }
      }
    }
  }
}
