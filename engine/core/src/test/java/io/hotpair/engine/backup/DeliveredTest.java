package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class DeliveredTest {
  private static RecordFlyweight output(long number, long epoch) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    buffer.putLong(RecordLayout.PAYLOAD_OFFSET, epoch, ByteOrder.LITTLE_ENDIAN);
    RecordWriter writer = new RecordWriter();
    long link = LinkSession.idOf("source.sums");
    int length = writer.encode(buffer, 0, RecordKind.OPERATION, link, number, Long.BYTES);
    writer.stamp(1, 1, 0).seal();
    return new RecordFlyweight().wrap(buffer, 0, length);
  }

  @Test
  void shouldIgnoreAnOutputWhoseNumberWasDelivered() {
    Delivered position = new Delivered(5, 1, 9);

    assertEquals(position, position.after(output(5, 2)));
    assertEquals(new Delivered(6, 2, 9), position.after(output(6, 2)));
  }
}
