package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A view that the engine cannot represent would crash the node that receives it. */
class ViewValidationTest implements ControlHandler {
  private int received;

  @Override
  public void onView(ViewDecoder view) {
    received++;
  }

  /** Node 0 is always a member. The second entry varies; place 1 is a former member. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    // name, version, epoch, primary, second id, its incarnation, its place, rejected
    "two members,                  3,  2,  1, 1, 7, 8, 0",
    "a member that is also former, 3,  2,  0, 0, 7, 1, 0",
    "no primary in version 0,      0,  0, -1, 1, 7, 0, 0",
    "a member twice,               3,  2,  0, 0, 7, 8, 1",
    "no primary,                   3,  2, -1, 1, 7, 0, 1",
    "a former member as primary,   3,  2,  1, 1, 7, 1, 1",
    "a primary of incarnation 0,   3,  2,  1, 1, 0, 0, 1",
    "a negative version,          -3,  2,  0, 1, 7, 0, 1",
    "a negative epoch,             3, -2,  0, 1, 7, 0, 1"
  })
  void shouldDeliverOrCount(
      String name,
      long version,
      long epoch,
      int primaryId,
      int id,
      long incarnation,
      short place,
      int rejected) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[512]);
    ViewEncoder view = new ViewEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
    ViewEncoder.MembersEncoder entries =
        view.version(version).epoch(epoch).primaryId(primaryId).membersCount(2);
    entries.next().memberId(0).incarnation(5);
    entries.next().memberId(id).incarnation(incarnation).place(place);
    FrameRejections rejections = new FrameRejections();

    new ControlAdapter(this, rejections, ClusterId.common()).onFrame(frame, 0, view.limit());

    assertEquals(rejected, rejections.count(FrameRejections.Reason.FIELD), name);
    assertEquals(1 - rejected, received, name);
  }
}
