package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Receives the results of a {@link ClientSession}. The public {@code AnswerListener} documents the
 * methods. They must not throw.
 */
public interface SessionListener extends NamedSessionListener {
  /** An output's position. The number and the epoch are 0 before a stream's first output. */
  record LastOutput(PositionRequest of, long number, long epoch, long clusterId, long lossEpoch) {}

  void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length);

  void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason);

  void onSkipped(long clientSequence, long sequence, int nodeId);

  default void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {}

  /** Receives a query's answer, and the last output that the answering state had published. */
  default void onQueryAnswer(
      long query, long sequence, int nodeId, LastOutput last, DirectBuffer answer) {}

  default void onQueryRefused(long query, String reason) {}
}
