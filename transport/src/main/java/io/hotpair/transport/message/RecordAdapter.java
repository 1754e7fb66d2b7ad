package io.hotpair.transport.message;

import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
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
  Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    return handler.onRecord(header.sessionId(), buffer, offset, length)
        ? Action.CONTINUE
        : Action.ABORT;
  }
}
