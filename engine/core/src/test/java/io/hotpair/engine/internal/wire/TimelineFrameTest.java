package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.sbe.AnswerStatus;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class TimelineFrameTest implements AnswerSender {
  private static final int OFFSET = 24;

  private final ExpandableArrayBuffer received = new ExpandableArrayBuffer();

  @Test
  void shouldRoundTripATimelineInAFrameThatDiffersFromOtherAnswers() {
    Timeline timeline = new Timeline(9, List.of(8L, 7L, 6L, 5L, 4L, 3L, 2L));

    assertEquals(SendResult.SENT, TimelineFrame.send(this, 1, timeline, 100));

    assertEquals(timeline, TimelineFrame.decode(received, OFFSET));
  }

  @Override
  public SendResult publish(
      AnswerStatus status,
      long sessionId,
      long number,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    assertTrue(TimelineFrame.matches(status, number, length));
    assertFalse(TimelineFrame.matches(AnswerStatus.OK, number, length));
    assertFalse(TimelineFrame.matches(status, 1, length), "the refusal of a real query");
    assertFalse(TimelineFrame.matches(status, number, length - 1));
    received.putBytes(OFFSET, payload, offset, length);
    return SendResult.SENT;
  }

  @Override
  public SendResult flush() {
    return SendResult.SENT;
  }

  @Override
  public void close() {}
}
