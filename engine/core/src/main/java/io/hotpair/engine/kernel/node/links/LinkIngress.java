package io.hotpair.engine.kernel.node.links;

import org.agrona.DirectBuffer;

/** Accepts a link's outputs as operations. Used on the sequencing thread. */
public interface LinkIngress {
  /**
   * Returns whether a link's session is open. If the session is not open and this node is the
   * primary, this call starts to open it.
   *
   * @param source the link's component and stream.
   */
  boolean openLink(long sessionId, String source);

  /**
   * Handles an output from a link. Unlike clients, links continue while intake is paused, because
   * components that form a cycle would otherwise deadlock.
   *
   * @param before the number of the preceding output, or 0 if there is none.
   * @param buffer a buffer with the output at index 0, followed by the output's epoch.
   * @return false if there is no room now.
   */
  boolean onLinked(long sessionId, long before, long number, DirectBuffer buffer, int length);

  /**
   * Returns whether this primary has discarded some of a link's outputs up to {@code number}
   * without sequencing them. If so, the link must fetch those outputs again.
   */
  boolean hasDiscarded(long sessionId, long number);

  /**
   * On the primary, sequences a record that binds a link to its source's cluster. The record may be
   * lost, so repeat the call until the replicated state shows the binding.
   */
  void bindLink(long sessionId, long clusterId);
}
