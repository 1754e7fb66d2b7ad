package io.hotpair.testing;

import io.hotpair.engine.client.AnswerListener;

/** A listener that fails the test if its session is lost. */
public interface StrictListener extends AnswerListener {
  @Override
  default void onSessionLost(String reason) {
    throw new AssertionError("the session was lost: " + reason);
  }
}
