package io.hotpair.transport.message;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Reassembles the records of the live record stream and passes them to a handler. Use it only on
 * the polling thread.
 */
public final class RecordAdapter extends MessageAdapter {
  private final RecordHandler handler;

  public RecordAdapter(RecordHandler handler, FrameRejections rejections, ClusterId cluster) {
    super(rejections, cluster);
    this.handler = handler;
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    Action action = super.onFragment(buffer, offset, length, header);
    if (action != Action.ABORT && (header.flags() & FrameDescriptor.END_FRAG_FLAG) == 0) {
      handler.onPartialRecord(length);
    }
    return action;
  }

  @Override
  Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    if (length >= RecordPublisher.PROBE_LENGTH
        && buffer.getLong(offset) == RecordPublisher.PROBE_MARKER) {
      if (length > RecordPublisher.PROBE_LENGTH) {
        handler.onProbe(buffer.getLong(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN));
      }
      return Action.CONTINUE;
    }
    return handler.onRecord(header.sessionId(), buffer, offset, length)
        ? Action.CONTINUE
        : Action.ABORT;
  }
}
