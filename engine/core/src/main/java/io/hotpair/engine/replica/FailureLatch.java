package io.hotpair.engine.replica;

import io.aeron.exceptions.AeronException;
import io.hotpair.journal.JournalException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Records a replica's first fatal error. All agents of the replica then stop, so that a node with
 * an untrustworthy state or journal sends nothing more. Thread-safe.
 */
final class FailureLatch {
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final Consumer<Throwable> onFailure;
  private final Consumer<Throwable> onWarning;

  FailureLatch(Consumer<Throwable> onFailure, Consumer<Throwable> onWarning) {
    this.onFailure = onFailure;
    this.onWarning = onWarning;
  }

  /** Handles an error from the media driver, the Aeron client, or one of the replica's threads. */
  void onError(Throwable error) {
    if (error instanceof AgentTerminationException) {
      return;
    }
    if (error instanceof AeronException) {
      // Network errors are either repaired or detected as missing heartbeats. They do not affect
      // this node's data.
      onWarning.accept(error);
    } else {
      fail(error);
    }
  }

  /** Stops the replica, whatever the type of the error. Only the first failure is reported. */
  void fail(Throwable error) {
    if (failure.compareAndSet(null, error)) {
      onFailure.accept(error);
    }
  }

  /** Stops all agents of the replica, without calling the failure handler. */
  void silence() {
    failure.compareAndSet(null, new AgentTerminationException());
  }

  /**
   * Returns the sequence number at which this node diverged from the primary, or 0 if it did not.
   */
  long divergedAt() {
    return failure.get() instanceof DivergenceException divergence ? divergence.sequence() : 0;
  }

  /** Returns whether the replica has failed, so that its state can no longer be trusted. */
  boolean hasFailed() {
    return failure.get() != null;
  }

  /** Returns the failure that was reported, or null. */
  Throwable cause() {
    Throwable error = failure.get();
    return error instanceof AgentTerminationException ? null : error;
  }

  /** Returns whether the replica stopped because its disk failed. */
  boolean hasJournalFailed() {
    return failure.get() instanceof JournalException;
  }

  /** Ends the calling agent if there was a failure. */
  void check() {
    if (failure.get() != null) {
      throw new AgentTerminationException();
    }
  }
}
