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
  private long bytesLeft = Long.MAX_VALUE;

  MessageAdapter(FrameRejections rejections, ClusterId cluster) {
    this.rejections = rejections;
    this.cluster = cluster;
    check = new FrameCheck(rejections);
    reassembly = new Reassembly(rejections, this::onMessage);
  }

  /**
   * Postpones further fragments once this many bytes were read. A limit on the number of fragments
   * does not bound a poll's time, because a batch holds many operations.
   */
  public final void limitBytes(int bytes) {
    bytesLeft = bytes;
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    if (bytesLeft <= 0) {
      return Action.ABORT;
    }
    if (cluster.isOwn(header) || acceptsForeign(buffer, offset, length, header)) {
      Action action = reassembly.onFragment(buffer, offset, length, header);
      bytesLeft -= action == Action.ABORT ? 0 : length;
      return action;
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
