package io.hotpair.engine.client;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a {@link TransactionalSubscriber}'s state.
 *
 * @param state what the subscriber is doing.
 * @param position the last position that the sink reported or committed, or null before that.
 * @param failures the number of exceptions since the start.
 * @param problem why outputs are not being committed, or null.
 */
public record SubscriberStatus(
    State state, @Nullable StreamPosition position, long failures, @Nullable String problem) {
  /** The subscriber's lifecycle. The last two states are final. */
  public enum State {
    /** The subscriber is reading its position, or waiting for a node to respond. */
    CONNECTING,
    /** The subscriber commits outputs as they arrive. */
    RUNNING,
    /** The last attempt threw an exception, and no attempt has succeeded since. */
    RETRYING,
    /** The stream cannot continue, for the reason in {@link SubscriberStatus#problem}. */
    STOPPED,
    /** The application has closed the subscriber. */
    CLOSED
  }

  /** Returns whether the subscriber is running and has no problem. */
  public boolean isHealthy() {
    return state == State.RUNNING && problem == null;
  }
}
