package io.hotpair.engine.service;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A deterministic, single-threaded state machine: what an engine embeds. Given the same calls in
 * the same order, two instances must reach the same state and write the same answers, byte for
 * byte.
 *
 * <p>So an implementation must not look at a wall clock, a random source, identity hash codes, the
 * iteration order of hash sets of objects, or other threads. Its time is {@link
 * Operation#timestampNs()}.
 *
 * <p>All methods are called by one thread at a time, and each call sees what the ones before it
 * did. Operations and timers come from one thread; a snapshot may be read or written by another.
 *
 * <p>An exception from a method that may change the state stops the replica, because the state may
 * be half changed. An exception from {@link #onQuery} does not.
 */
public interface ReplicatedService {
  /**
   * Longest answer, in bytes, that a remote client can be given. In place of a longer one it is
   * told that its operation was applied, and how long the answer is; so a service that answers
   * questions of any size answers in pages.
   */
  int MAX_ANSWER_LENGTH = 1 << 20;

  /**
   * Name of the service. A snapshot taken under another name is refused.
   *
   * @return by default the name of the class.
   */
  default String name() {
    return getClass().getName();
  }

  /**
   * The highest version of its own rules that this build of the service can apply. A build that
   * answers an operation otherwise than the one before it raises it, and keeps the old ways: what a
   * journal holds is applied by the rules under which it was answered. Once all nodes can apply a
   * higher version, a sequenced record puts it in force, and {@link #onRulesVersion} says so at the
   * same sequence on every node.
   *
   * @return 1 or more; 1 by default. It must not change while the service runs.
   */
  default int rulesVersion() {
    return 1;
  }

  /**
   * From here on another version of the service's rules is in force; until the first call it is 1.
   * Called too before {@link #readSnapshot}, with the version that was in force where the snapshot
   * was taken. By default nothing happens.
   *
   * @param version at most {@link #rulesVersion}.
   */
  default void onRulesVersion(int version) {}

  /**
   * Called once, before anything else. By default nothing happens.
   *
   * @param context the way to timers; may be kept.
   */
  default void onStart(ServiceContext context) {}

  /**
   * Applies one committed operation and writes its answer.
   *
   * <p>An operation that the service cannot understand is answered with an error of the service's
   * own; an exception thrown from here stops the replica, because its state can no longer be
   * trusted, unless {@link #onFailedOperation} knows better.
   *
   * @param operation the operation; valid only during the call.
   * @param answer an expandable buffer in which the answer is written from index 0.
   * @return length of the answer in bytes, 0 to {@link #MAX_ANSWER_LENGTH}.
   */
  int onOperation(Operation operation, MutableDirectBuffer answer);

  /**
   * {@link #onOperation} has thrown. A service that can promise that it has changed nothing, on any
   * node, answers with a rejection here, and goes on: so one bad operation does not stop all
   * replicas, at every start again. By default the exception goes on, and stops this one. Outputs
   * that it had made by then are sent.
   *
   * @param operation that failed; valid only during the call.
   * @param failure that was thrown. Its text may differ between nodes, so it must not be in the
   *     answer.
   * @param answer in which the rejection is written from index 0.
   * @return length of the answer in bytes.
   */
  default int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    throw failure;
  }

  /**
   * Answers a question from the state as it is on this node, and changes nothing: no field, no
   * timer, no output. Not every node is asked, and no replay asks again. By default no question is
   * answered. If it throws, the client receives a refusal and the replica keeps serving. Anything
   * but an {@link UnsupportedOperationException} also raises a notice.
   *
   * @param query buffer that holds the question; valid only during the call.
   * @param offset where it begins.
   * @param length in bytes.
   * @param answer an expandable buffer in which the answer is written from index 0.
   * @return length of the answer in bytes, 0 to {@link #MAX_ANSWER_LENGTH}.
   */
  default int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    throw new UnsupportedOperationException("this service does not support queries");
  }

  /**
   * A timer that was scheduled with {@link ServiceContext#scheduleTimer} fires, at the same
   * sequence on every node. By default nothing happens.
   *
   * @param correlationId as it was scheduled.
   * @param timestampNs the replicated time, nanoseconds since 1970-01-01T00:00Z.
   */
  default void onTimer(long correlationId, long timestampNs) {}

  /**
   * A session began, at the same sequence on every node. By default nothing happens.
   *
   * @param sessionId of the session.
   * @param timestampNs the replicated time, nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionOpen(long sessionId, long timestampNs) {}

  /**
   * A session ended, at the same sequence on every node. By default nothing happens.
   *
   * @param sessionId of the session.
   * @param timestampNs the replicated time, nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionClose(long sessionId, long timestampNs) {}

  /**
   * A digest of the whole state: equal states have equal digests, different states almost surely
   * have different ones. Called often, so it must be cheap (keep it incrementally) and must not
   * allocate.
   *
   * <p>The replica itself digests every answer, and adds this. So the default, 0, finds two nodes
   * that ever answered differently; one that went wrong in a part of its state that no answer has
   * shown yet is found only by a digest of that state, here.
   *
   * @return the digest.
   */
  default long digest() {
    return 0;
  }

  /**
   * Writes the whole state as a series of frames.
   *
   * @param output takes the frames in order.
   */
  void writeSnapshot(SnapshotOutput output);

  /**
   * Replaces the whole state by what {@link #writeSnapshot} wrote.
   *
   * @param input gives the frames in the same order.
   * @throws IllegalArgumentException if the frames are not a snapshot of this service, with the
   *     reason.
   */
  void readSnapshot(SnapshotInput input);
}
