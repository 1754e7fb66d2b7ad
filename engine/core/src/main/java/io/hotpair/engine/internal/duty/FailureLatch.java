package io.hotpair.engine.internal.duty;

import io.aeron.exceptions.AeronException;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Records a replica's first fatal error. All agents of the replica then stop, so that a node with
 * an untrustworthy state or journal sends nothing more. Thread-safe.
 */
public final class FailureLatch {
  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 16;

  private final Consumer<Throwable> onFailure;
  private final Consumer<Throwable> onWarning;

  // Plain fields, because a failure must be recorded even if the heap is full.
  private volatile boolean hasFailed;
  private volatile Throwable error;
  private volatile long divergedAt;

  public FailureLatch(Consumer<Throwable> onFailure, Consumer<Throwable> onWarning) {
    this.onFailure = onFailure;
    this.onWarning = onWarning;
  }

  /** Handles an error from the media driver, the Aeron client, or one of the replica's threads. */
  public void onError(Throwable error) {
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
  public void fail(Throwable error) {
    fail(error, 0);
  }

  /** Stops the replica because its state differs from the primary's at a sequence number. */
  public void fail(Throwable error, long divergedAt) {
    if (record(error, divergedAt)) {
      onFailure.accept(error);
    }
  }

  private synchronized boolean record(Throwable first, long sequence) {
    if (hasFailed) {
      return false;
    }
    error = first;
    divergedAt = sequence;
    hasFailed = true;
    return true;
  }

  /** Stops all agents of the replica, without calling the failure handler. */
  public void silence() {
    record(null, 0);
  }

  /**
   * Returns the sequence number at which this node diverged from the primary, or 0 if it did not.
   */
  public long divergedAt() {
    return divergedAt;
  }

  /** Returns whether the replica has failed, so that its state can no longer be trusted. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Returns the failure that was reported, or null. */
  public Throwable cause() {
    return error instanceof AgentTerminationException ? null : error;
  }

  /** Returns whether the replica stopped because its disk failed. */
  public boolean hasJournalFailed() {
    return cause() instanceof JournalException;
  }

  /**
   * Returns whether the failure may come from a lost volume. Any of the node's files can be the
   * first to show that, and a mapped file does so with an InternalError.
   */
  boolean mayHaveLostWrites() {
    return Stream.iterate(cause(), Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(each ->
            each instanceof JournalException
                || each instanceof IOException
                || each instanceof InternalError);
  }

  /** Ends the calling agent if there was a failure. */
  public void check() {
    if (hasFailed) {
      throw new AgentTerminationException();
    }
  }
}
