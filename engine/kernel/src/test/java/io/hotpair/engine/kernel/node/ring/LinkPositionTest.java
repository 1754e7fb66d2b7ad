package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.LinkSession;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkPositionTest {
  @ParameterizedTest
  @CsvSource({"2, 2", "2, 3", "9, 2"})
  void shouldReturnToTheOutputBeforeATruncatedOne(long number, long epoch) {
    OperationRing ring = TestRings.of(64, 512);
    LinkPosition position = new LinkPosition(ring.size());
    UnsafeBuffer payload = new UnsafeBuffer(new byte[Long.BYTES]);
    for (int at = 0; at < 2; at++) {
      payload.putLong(0, at == 0 ? 2 : epoch);
      new SlotPublisher(ring)
          .operation(LinkSession.idOf("a.b"), at == 0 ? 1 : number, payload, 0, Long.BYTES);
      ring.slot(at).sequenced(1, at + 1, 0);
      position.onJournaled(ring.slot(at));
    }
    assertEquals(List.of(number, epoch), List.of(position.number(), position.epoch()));

    position.onTruncated(ring.slot(1));

    assertEquals(List.of(1L, 2L), List.of(position.number(), position.epoch()));
  }
}
