package io.hotpair.transport.streams;

import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.message.CatchUpPublisher;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.message.RecordPublisher;

/**
 * The streams that a node's pipeline uses. {@link NodeTransport} and the simulator's network
 * implement this interface.
 */
public interface NodeStreams {
  /** Returns the publisher for control messages. */
  ControlPublisher control();

  /** Returns a second control publisher, which is used only for acks. */
  ControlPublisher acks();

  /** Returns the publisher for live records. */
  RecordPublisher records();

  /** Returns the publisher for the journal records and snapshots that a joining replica needs. */
  CatchUpPublisher catchUps();

  /**
   * Starts opening a client's answer stream, without blocking. The returned sender may still be
   * connecting.
   */
  AnswerSender openAnswers(String responseChannel, int responseStreamId);

  /** Like {@link #openAnswers}, for a subscriber. Its outputs never wait in front of answers. */
  default AnswerSender openOutputs(String responseChannel, int responseStreamId) {
    return openAnswers(responseChannel, responseStreamId);
  }

  /**
   * Delivers the live records that have arrived, and returns the number of fragments read.
   *
   * @param limitEach the maximum number of fragments to read from each other node.
   */
  int pollRecords(int limitEach);
}
