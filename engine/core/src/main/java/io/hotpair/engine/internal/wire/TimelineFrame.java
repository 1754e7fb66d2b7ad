package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.sbe.AnswerStatus;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes and decodes a node's announcement of its timeline to a client (X2). The frame is the
 * refusal of query 0, which no client sends.
 */
public final class TimelineFrame {
  private static final int LENGTH = (Timeline.MAX_ANCESTORS + 1) * Long.BYTES;

  private TimelineFrame() {}

  public static SendResult send(
      AnswerSender to, long recipientId, Timeline timeline, long lastShared) {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[LENGTH]);
    TimelineField.encode(
        timeline,
        payload,
        (buffer, index, id) -> buffer.putLong(index * Long.BYTES, id, ByteOrder.LITTLE_ENDIAN));
    return to.publish(AnswerStatus.QUERY_REFUSED, recipientId, 0, lastShared, payload, 0, LENGTH);
  }

  public static boolean matches(AnswerStatus status, long number, int length) {
    return status == AnswerStatus.QUERY_REFUSED && number == 0 && length == LENGTH;
  }

  public static Timeline decode(DirectBuffer buffer, int offset) {
    return Timeline.read(
        index -> buffer.getLong(offset + index * Long.BYTES, ByteOrder.LITTLE_ENDIAN));
  }
}
