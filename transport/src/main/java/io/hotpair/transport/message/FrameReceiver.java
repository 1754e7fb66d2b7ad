package io.hotpair.transport.message;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of one stream, without a media driver. Each frame passes the same cluster
 * filter, frame checks and decoders as a frame from an Aeron subscription. Not thread-safe.
 */
public final class FrameReceiver {
  private final DataHeaderFlyweight fields =
      new DataHeaderFlyweight(new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]));
  private final Header header = new Header(0, 0);
  private final ControlledFragmentHandler adapter;

  /** Creates a receiver for the control stream. */
  public static FrameReceiver of(ControlAdapter adapter) {
    return new FrameReceiver((buffer, offset, length, header) -> {
      adapter.onFragment(buffer, offset, length, header);
      return Action.CONTINUE;
    });
  }

  /** Creates a receiver for the record, catch-up, ingress or answer stream. */
  public FrameReceiver(ControlledFragmentHandler adapter) {
    this.adapter = adapter;
    fields.flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
    header.buffer(fields);
  }

  /**
   * Delivers one frame.
   *
   * @param clusterId the cluster id that the sender put in the frame's header.
   * @param frame a buffer that contains exactly the frame.
   * @return false if the handler is back-pressured. The caller must then deliver the frame again.
   */
  public boolean receive(long clusterId, DirectBuffer frame) {
    return receive(clusterId, null, frame, frame.capacity());
  }

  /**
   * Delivers a frame that was copied from an Aeron subscription to the start of a buffer.
   *
   * @param source the {@linkplain Header#context() context} of the frame's header.
   */
  public boolean receive(long clusterId, @Nullable Object source, DirectBuffer buffer, int length) {
    fields.reservedValue(clusterId);
    return adapter.onFragment(buffer, 0, length, header.context(source)) != Action.ABORT;
  }
}
