package io.hotpair.engine.kernel.client;

import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Receives the results of a {@link ClientSession}. The public {@code AnswerListener} documents the
 * methods. They must not throw.
 */
public interface SessionListener extends NamedSessionListener {
  void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length);

  void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason);

  default void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {}

  default void onQueryRefused(long query, String reason) {}
}
