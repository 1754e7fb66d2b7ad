package io.hotpair.transport.message;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.Reassembly;
import org.agrona.DirectBuffer;

/**
 * Reassembles the records of the live record stream and passes them to a handler. Use it only on
 * the polling thread.
 */
public final class RecordAdapter implements ControlledFragmentHandler {
  private final RecordHandler handler;
  private final FrameRejections rejections;
  private final ClusterId cluster;
  private final Reassembly reassembly;

  /**
   * Creates an adapter.
   *
   * @param rejections counts the invalid frames.
   * @param cluster the id of this process's cluster.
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

  public Reassembly reassembly() {
    return reassembly;
  }

  private Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    return handler.onRecord(header.sessionId(), buffer, offset, length)
        ? Action.CONTINUE
        : Action.ABORT;
  }
}
