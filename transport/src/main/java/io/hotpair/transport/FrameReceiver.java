package io.hotpair.transport;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * The receiving end of one stream, without a media driver. Each frame passes the same cluster
 * filter, frame checks and decoders as a frame from an Aeron subscription. One thread uses it.
 */
@NullMarked
public final class FrameReceiver {
  private final DataHeaderFlyweight fields =
      new DataHeaderFlyweight(new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]));
  private final Header header = new Header(0, 0);
  private final ControlledFragmentHandler adapter;

  /**
   * Creates a receiver for the control stream.
   *
   * @param adapter that decodes the frames.
   * @return the receiver.
   */
  public static FrameReceiver of(ControlAdapter adapter) {
    return new FrameReceiver(
        (buffer, offset, length, header) -> {
          adapter.onFragment(buffer, offset, length, header);
          return Action.CONTINUE;
        });
  }

  /**
   * Creates a receiver for the record, catch-up, ingress or answer stream.
   *
   * @param adapter that decodes the frames.
   */
  public FrameReceiver(ControlledFragmentHandler adapter) {
    this.adapter = adapter;
    fields.flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
    header.buffer(fields);
  }

  /**
   * Delivers one frame.
   *
   * @param clusterId with which the sender stamped it.
   * @param frame buffer that contains exactly the frame.
   * @return false if the handler has no room now, so the frame must be delivered again.
   */
  public boolean receive(long clusterId, DirectBuffer frame) {
    fields.reservedValue(clusterId);
    return adapter.onFragment(frame, 0, frame.capacity(), header) != Action.ABORT;
  }
}
