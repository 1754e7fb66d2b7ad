package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.node.membership.RepairProbe;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WireRole;

/** Decodes the control messages that a {@link RepairProbe} listens for. */
public record RepairAdapter(RepairProbe probe) implements ControlHandler {
  @Override
  public void onView(ViewDecoder frame) {
    if (frame.edition() != ViewFrame.RELAYED) {
      probe.onView(ViewFrame.decodeKept(frame));
    }
  }

  @Override
  public void onHeartbeat(HeartbeatDecoder beat) {
    if (beat.role() == WireRole.PRIMARY) {
      Member sender = new Member(beat.nodeId(), beat.incarnation());
      probe.onPrimaryHeartbeat(sender, beat.registerId(), beat.version(), beat.epoch());
    }
  }
}
