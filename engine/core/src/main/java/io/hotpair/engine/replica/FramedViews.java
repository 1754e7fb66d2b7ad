package io.hotpair.engine.replica;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.rehearsal.RealParts;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.Topology;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.NanoClock;

/** Tells rehearsed nodes views as they come from the watchdog: as frames. One thread. */
final class FramedViews implements RealParts.ViewHearing {
  private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
  private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
  private final ViewEncoder encoder = new ViewEncoder();
  private final ViewDecoder decoder = new ViewDecoder();
  private final NanoClock clock;
  private final HostClocks clocks = new HostClocks(Topology.WATCHDOG_ID);

  FramedViews(NanoClock clock) {
    this.clock = clock;
  }

  @Override
  public void tell(Node node, int nodeId, long incarnation, View view) {
    encoder.wrapAndApplyHeader(buffer, 0, headerEncoder);
    ViewFrame.encode(encoder, 0, view, nodeId, incarnation, clock.nanoTime(), clocks.hostTimeNs());
    decoder.wrapAndApplyHeader(buffer, 0, headerDecoder);
    new PeerAdapter(nodeId, node, new FollowedRegister(0), welcome -> {}, clocks, clock)
        .onView(decoder);
  }
}
