package io.hotpair.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.hotpair.transport.Datagram;
import io.hotpair.transport.frame.FrameRejections.Reason;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ReassemblyTest {
  private static final short BEGIN = DataHeaderFlyweight.BEGIN_FLAG;
  private static final short MIDDLE = 0;
  private static final short END = DataHeaderFlyweight.END_FLAG;
  private static final int MAX_MESSAGE_LENGTH = Datagram.TERM_LENGTH / 8;

  private final UnsafeBuffer term = new UnsafeBuffer(new byte[Datagram.TERM_LENGTH]);
  private final int[] termOffsets = new int[3];
  private final FrameRejections rejections = new FrameRejections();
  private final List<Integer> lengths = new ArrayList<>();
  private Action action = Action.CONTINUE;
  private final Reassembly reassembly =
      new Reassembly(
          rejections,
          MAX_MESSAGE_LENGTH,
          (buffer, offset, length, header) -> {
            lengths.add(length);
            return action;
          });

  @Test
  void shouldAcceptEmptyFragmentsAndDeliverAgainAfterAnAbort() {
    send(0, BEGIN, 0);
    send(0, MIDDLE, 4096);
    action = Action.ABORT;
    assertEquals(Action.ABORT, send(0, END, 0));
    action = Action.CONTINUE;
    send(0, END, 0);
    assertEquals(List.of(4096, 4096), lengths);
    assertEquals(0, rejections.total());
  }

  @Test
  void shouldRejectAFragmentOutsideItsTerm() {
    send(0, BEGIN, -24);
    send(0, BEGIN, Datagram.TERM_LENGTH);
    assertEquals(2, rejections.count(Reason.LENGTH));
  }

  @Test
  void shouldRejectAMessageThatIsTooLongOrIncomplete() {
    send(0, BEGIN, MAX_MESSAGE_LENGTH);
    send(0, MIDDLE, 1);
    send(0, END, 0);
    assertEquals(1, rejections.count(Reason.FRAGMENT));

    send(0, BEGIN, 32);
    termOffsets[0] += 32;
    send(0, END, 32);
    send(0, BEGIN, 32);
    send(0, BEGIN, 64);
    send(0, END, 1);
    assertEquals(3, rejections.count(Reason.FRAGMENT));
    assertEquals(List.of(65), lengths);
  }

  @Test
  void shouldKeepAllSendersWithinTheBudget() {
    send(0, BEGIN, MAX_MESSAGE_LENGTH);
    send(1, BEGIN, 32);
    assertEquals(1, rejections.count(Reason.FRAGMENT));

    send(0, END, 0);
    send(1, BEGIN, MAX_MESSAGE_LENGTH); // takes the memory of the idle sender
    reassembly.onSenderGone(1);
    reassembly.tidy();
    send(2, BEGIN, 32);
    send(2, END, 32);
    assertEquals(List.of(MAX_MESSAGE_LENGTH, 64), lengths);
    assertEquals(1, rejections.total());
  }

  private Action send(int sessionId, short flags, int length) {
    new DataHeaderFlyweight(term)
        .sessionId(sessionId)
        .termOffset(termOffsets[sessionId])
        .flags(flags)
        .frameLength(32 + length);
    Header header = new Header(0, 16).buffer(term).offset(0);
    Action result = reassembly.onFragment(term, 32, length, header);
    if (result != Action.ABORT) {
      termOffsets[sessionId] = header.nextTermOffset();
    }
    return result;
  }
}
