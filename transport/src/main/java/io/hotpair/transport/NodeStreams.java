package io.hotpair.transport;

import org.jspecify.annotations.NullMarked;

/** The streams that a node's pipeline uses: {@link NodeTransport}, or the simulator's network. */
@NullMarked
public interface NodeStreams {
  /**
   * The stream of control messages.
   *
   * @return its publisher.
   */
  ControlPublisher control();

  /**
   * A second control stream, for acks only.
   *
   * @return its publisher.
   */
  ControlPublisher acks();

  /**
   * The stream of live records.
   *
   * @return its publisher.
   */
  RecordPublisher records();

  /**
   * The stream of journal records and snapshots for a joining replica.
   *
   * @return its publisher.
   */
  CatchUpPublisher catchUps();

  /**
   * Begins to open a client's answer stream. Never blocks.
   *
   * @param responseChannel that the client gave.
   * @param responseStreamId that the client gave.
   * @return the sender, which may still be connecting.
   */
  AnswerSender openAnswers(String responseChannel, int responseStreamId);

  /**
   * Delivers the live records that have arrived.
   *
   * @param limitEach the most fragments to take from each other node.
   * @return how many were taken.
   */
  int pollRecords(int limitEach);
}
