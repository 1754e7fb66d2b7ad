package io.hotpair.transport.message;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.Reassembly;
import org.agrona.DirectBuffer;

/**
 * Drops the fragments of other clusters, and reassembles the remaining fragments into messages. Use
 * an adapter only on the polling thread.
 */
public abstract class MessageAdapter implements ControlledFragmentHandler {
  final FrameRejections rejections;
  final ClusterId cluster;
  final FrameCheck check;
  private final Reassembly reassembly;

  MessageAdapter(FrameRejections rejections, ClusterId cluster) {
    this.rejections = rejections;
    this.cluster = cluster;
    check = new FrameCheck(rejections);
    reassembly = new Reassembly(rejections, this::onMessage);
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    if (cluster.isOwn(header) || acceptsForeign(buffer, offset, length, header)) {
      return reassembly.onFragment(buffer, offset, length, header);
    }
    cluster.drop(header, rejections);
    return Action.CONTINUE;
  }

  /** Returns whether to accept a fragment that does not carry this process's cluster id. */
  boolean acceptsForeign(DirectBuffer buffer, int offset, int length, Header header) {
    return false;
  }

  /** Handles a complete message. Returns ABORT if the handler is back-pressured. */
  abstract Action onMessage(DirectBuffer buffer, int offset, int length, Header header);

  public final Reassembly reassembly() {
    return reassembly;
  }
}
