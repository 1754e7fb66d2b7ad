package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.hotpair.engine.events.Notices;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.CatchUpAdapter;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.sbe.CatchUpEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class OtherVersionsTest implements CatchUpHandler {
  private final Notices notices = new Notices();
  private final CatchUpAdapter adapter =
      new CatchUpAdapter(
          this, new FrameRejections(new OtherVersions(notices)), new ClusterId((id, source) -> {}));
  private int heard;

  private void hear(int version) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    MessageHeaderEncoder header = new MessageHeaderEncoder();
    CatchUpEncoder message = new CatchUpEncoder().wrapAndApplyHeader(buffer, 0, header);
    message.nodeId(0).targetId(1).putRecord(new byte[3], 0, 3);
    header.version(version);
    int length = MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    assertEquals(Action.CONTINUE, adapter.onFrame(buffer, 0, length));
  }

  @Test
  void shouldNameEachVersionThatIsTooFarAwayOnce() {
    for (int i = 0; i < 3; i++) {
      hear(3);
      hear(CatchUpEncoder.SCHEMA_VERSION + 2);
      hear(CatchUpEncoder.SCHEMA_VERSION);
      hear(CatchUpEncoder.SCHEMA_VERSION + 1);
    }
    assertEquals(6, heard);
    notices.tell(System.nanoTime() + 2 * Notices.SETTLING_NS);
    assertEquals(2, notices.current().size());
    String text = notices.current().get(0).text();
    assertTrue(
        text.contains("uses wire protocol version 3, but this build supports versions 10 to 11"),
        text);
  }

  @Override
  public boolean onCatchUp(
      int nodeId,
      int targetId,
      long targetIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length) {
    heard++;
    return true;
  }
}
