package io.hotpair.transport;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/** Hands whole records of the record stream to a handler. Polling thread only. */
public final class RecordAdapter implements ControlledFragmentHandler {
  private final RecordHandler handler;
  private final FrameRejections rejections;
  private final ClusterId cluster;
  private final Reassembly reassembly;

  /**
   * Creates it.
   *
   * @param handler that hears the records.
   * @param rejections that counts what is refused.
   * @param cluster of the process.
   */
  public RecordAdapter(RecordHandler handler, FrameRejections rejections, ClusterId cluster) {
    this.handler = handler;
    this.rejections = rejections;
    this.cluster = cluster;
    reassembly = new Reassembly(rejections, this::onMessage);
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    if (cluster.isOwn(header)) {
      return reassembly.onFragment(buffer, offset, length, header);
    }
    cluster.drop(header, rejections);
    return Action.CONTINUE;
  }

  Reassembly reassembly() {
    return reassembly;
  }

  private Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    return handler.onRecord(header.sessionId(), buffer, offset, length)
        ? Action.CONTINUE
        : Action.ABORT;
  }
}
