package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import org.agrona.DirectBuffer;

/** Takes the place of the network in the warm-up, and keeps each simulated node's latest view. */
final class ViewReceiver implements FrameSink {
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final ViewDecoder decoder = new ViewDecoder();
  private final View[] views = {View.NONE, View.NONE};
  private final long[] incarnations = {1, 1};

  View view(int nodeId) {
    return views[nodeId];
  }

  long incarnation(int nodeId) {
    return incarnations[nodeId];
  }

  void restart(int nodeId) {
    incarnations[nodeId]++;
    views[nodeId] = View.NONE;
  }

  @Override
  public SendResult offer(DirectBuffer frame, int offset, int length) {
    if (header.wrap(frame, offset).templateId() == ViewDecoder.TEMPLATE_ID) {
      int nodeId = decoder.wrapAndApplyHeader(frame, offset, header).targetId();
      if (decoder.targetIncarnation() == incarnations[nodeId]
          && decoder.version() > views[nodeId].version()) {
        views[nodeId] = ViewFrame.decodeKept(decoder).view();
      }
    }
    return SendResult.SENT;
  }

  @Override
  public SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
    throw new UnsupportedOperationException("a control message has no prefix");
  }

  @Override
  public int maxPayloadLength() {
    return DriverSettings.MTU_LENGTH;
  }

  @Override
  public int termLength() {
    return DriverSettings.CONTROL_TERM_LENGTH;
  }

  @Override
  public long position() {
    return 0;
  }

  @Override
  public void close() {}
}
