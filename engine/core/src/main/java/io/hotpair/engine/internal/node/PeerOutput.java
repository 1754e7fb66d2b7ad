package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.catchup.CatchUpOutput;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.protocol.Member;
import org.agrona.DirectBuffer;

/**
 * What a node says to the other nodes and the watchdog. Sending never blocks; a message that finds
 * no room is lost unless it says otherwise, because the protocol repeats what matters. Sequencing
 * thread.
 */
public interface PeerOutput extends CatchUpOutput, RelayOutput {
  /** Says what this node holds. Returns false if there was no room. */
  boolean ack(long epoch, long held, long committed);

  /**
   * Sends a record to all followers. Returns false if there was no room; true if it is on its way,
   * or nobody listens.
   */
  boolean record(DirectBuffer buffer, int offset, int length);

  /** Tells a member the view that the watchdog has told this node. */
  default void passOn(KeptView view, Member to) {}

  /** Puts what was said on its way at once, as somebody waits for it. */
  default void flush() {}

  /** Opens the way to a client, which said where it hears answers. */
  AnswerChannel openAnswers(int responseStreamId, String responseChannel);

  /**
   * Hands over, through {@link Node#onLiveRecord}, what has already arrived on the live stream: a
   * node that is being promoted takes it before the stream is closed (P7).
   */
  void drainRecords();
}
