package io.hotpair.engine.internal.link;

import org.agrona.DirectBuffer;

/** Where the outputs of a link become operations. Sequencing thread. */
public interface LinkIngress {
  /**
   * Opens the session of a link (component and stream), where that is this node's business; returns
   * whether it is open.
   */
  boolean openLink(long sessionId, String source);

  /**
   * Another component says something on a stream. Links do not wait for the reason that clients
   * wait for: circles of components would block each other. {@code before} is the output that comes
   * before it, 0 for none; the buffer has it from index 0 on, with its epoch behind it. Returns
   * false if there is no room now.
   */
  boolean onLinked(long sessionId, long before, long number, DirectBuffer buffer, int length);

  /** Whether this node is to sequence outputs up to one, and has none of them at hand. */
  boolean hasForgotten(long sessionId, long number);
}
