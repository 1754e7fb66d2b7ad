package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PeerFrameTest implements ControlHandler {
  private static final Member FOLLOWER = new Member(1, 2);
  private static final List<PeerMessage> EACH =
      List.of(
          new PeerMessage.AlignRequest(FOLLOWER, 3, 4, 5, 6, 7),
          new PeerMessage.AlignReply(3, FOLLOWER, 4, 5, 6, 7, 8, 9, SkipRow.ABSENT)
              .with(new SkipRow(10, 11, 12, 13, 0, 14, 15, 16)),
          new PeerMessage.AlignReply(3, FOLLOWER, 4, 5, 6, 7, 8, 9, SkipRow.ABSENT)
              .with(new SkipRow(10, 11, 12, (1L << 48) - 1, Short.MAX_VALUE, 14, 15, 16)),
          new PeerMessage.CatchUpRequest(FOLLOWER, 3, 4, 5, 6),
          new PeerMessage.OutputsRequest(FOLLOWER, 3, 4, 5, 6),
          new PeerMessage.OutputsReply(3, FOLLOWER, 4, 5),
          new PeerMessage.Stopped(3, 1, 4, 5),
          new PeerMessage.Ready(1, 3, 4),
          new PeerMessage.SnapshotRequest(FOLLOWER, 3, 4, 5, 6, 7),
          new PeerMessage.AdmitRequest(new Member(3, 4), 5, FOLLOWER));

  private final List<PeerMessage> heard = new ArrayList<>();

  @Override
  public void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {
    heard.add(PeerFrame.decode(templateId, buffer, offset));
  }

  @Test
  void shouldRoundTripEachMessage() {
    FrameRejections rejections = new FrameRejections();
    ClusterId cluster = new ClusterId((other, source) -> {});
    ControlAdapter adapter = new ControlAdapter(this, rejections, cluster);
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
    for (PeerMessage message : EACH) {
      adapter.onFrame(buffer, 0, PeerFrame.encode(message, buffer));
    }

    assertEquals(EACH, heard);
    assertEquals(0, rejections.total());
    Set<?> kinds = EACH.stream().map(Object::getClass).collect(Collectors.toSet());
    assertEquals(Set.of(PeerMessage.class.getPermittedSubclasses()), kinds, "none is left out");
  }
}
