package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.protocol.Member;
import org.agrona.DirectBuffer;

/**
 * Sends a node's messages to its peers and to the watchdog. Sending never blocks. Unless a method
 * states otherwise, a back-pressured message is dropped, because the protocol repeats important
 * messages. Used on the sequencing thread.
 */
public interface PeerOutput extends CatchUpOutput, RelayOutput {
  /** Sends this node's append and commit positions. Returns false on back pressure. */
  boolean ack(long epoch, long held, long committed);

  /**
   * Sends a record or a batch to all standbys. Returns false on back pressure, and true if the
   * record was sent or no standby is connected.
   */
  boolean record(DirectBuffer buffer, int offset, int length);

  /** Returns the length of the longest batch that fits in one datagram, or 0 if it is unknown. */
  default int recordDatagramLength() {
    return 0;
  }

  /**
   * Sends a probe on the live stream. Replicas echo the token of a full-size probe in heartbeats.
   */
  default void probe(long token, boolean isFullSize) {}

  /** Relays the watchdog's view to another member. */
  default void passOn(StoredView view, Member to) {}

  /** Transmits buffered messages immediately. */
  default void flush() {}

  /** Reports to all nodes that this process has forced durability (D1). */
  default void reportForced() {}

  /** Transmits the answers that have been sent so far. Used on the apply thread. */
  default void flushAnswers() {}

  /** Opens a channel for answers to a client's response address. */
  AnswerChannel openAnswers(int responseStreamId, String responseChannel);

  /**
   * Like {@link #openAnswers}, for a subscriber's outputs, which must not wait in front of answers.
   */
  default AnswerChannel openOutputs(int responseStreamId, String responseChannel) {
    return openAnswers(responseStreamId, responseChannel);
  }

  /**
   * Passes all records that have already arrived on the live stream to {@link
   * io.hotpair.engine.kernel.node.PeerInbox#onLiveRecord}. A node that is being promoted calls this
   * before the stream is closed (P7).
   */
  void drainRecords();
}
