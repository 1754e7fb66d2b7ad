package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RecordNumbersTest {
  private static RecordFlyweight stored(RecordKind kind, long number) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(buffer, 0, kind, 7, number, 0);
    writer.stamp(1, 2, 3).seal();
    return new RecordFlyweight().wrap(buffer, 0, length);
  }

  @Test
  void shouldReadTheNumbersOfStoredRecords() {
    RecordFlyweight move = stored(RecordKind.LINK_MOVE, 40);

    assertEquals(40, RecordNumbers.storedLinkPosition(move));
    assertEquals(40, RecordNumbers.linkPosition(new RecordPlayer(move).operation()));
    assertEquals(41, RecordNumbers.storedTimerId(stored(RecordKind.TIMER, 41)));
  }
}
