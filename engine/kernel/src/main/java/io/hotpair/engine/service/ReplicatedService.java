package io.hotpair.engine.service;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A deterministic, single-threaded state machine that Hotpair replicates. Your application
 * implements this interface. Given the same calls in the same order, two instances must reach the
 * same state and write the same answers, byte for byte.
 *
 * <p>An implementation must therefore not depend on the wall clock, random numbers, identity hash
 * codes, the iteration order of hash sets of objects, or other threads. Use {@link
 * Operation#timestampNs()} for the current time.
 *
 * <p>Hotpair calls one method at a time, and each call sees the effects of all earlier calls.
 * Operations and timers run on one thread. A different thread may read or write a snapshot.
 *
 * <p>If a method that may change the state throws an exception, the replica stops, because the
 * state may be partly updated. An exception from {@link #onQuery} does not stop the replica.
 */
public interface ReplicatedService {
  /**
   * The maximum length in bytes of an answer to a remote client. If an answer is longer, the client
   * learns only that its operation was applied and how long the answer was. Split results of
   * unbounded size into pages.
   */
  int MAX_ANSWER_LENGTH = 1 << 20;

  /**
   * Returns the name of the service. A node stops if the cluster's journal or a snapshot was
   * written under a different name. The default is the class name, so override this method if you
   * rename the class.
   */
  default String name() {
    return getClass().getName();
  }

  /**
   * Returns the highest service version that this build supports.
   *
   * <p>If a new build responds differently to an existing operation, increment the version. Keep
   * the code for the old versions, because a journaled operation is always replayed under the
   * version that first applied it.
   *
   * <p>Once all nodes support a higher version, a journal record activates that version. Hotpair
   * then calls {@link #onRulesVersion} at the same sequence number on every node.
   *
   * @return 1 or more. The default is 1. The value must not change while the service runs.
   */
  default int rulesVersion() {
    return 1;
  }

  /**
   * Switches the service to another service version for all following records. Version 1 is active
   * until the first call. The call may schedule timers and publish outputs, and {@link
   * ServiceContext#timestampNs} has its time. The default implementation does nothing.
   *
   * <p>Hotpair also calls this method before {@link #readSnapshot}, with the version that was
   * active when the snapshot was taken. It then discards the call's timers and outputs.
   *
   * @param version the version to use, at most {@link #rulesVersion}.
   */
  default void onRulesVersion(int version) {}

  /**
   * Called once, before any other callback. The default implementation does nothing.
   *
   * @param context gives access to timers and outputs. The service may keep this reference.
   */
  default void onStart(ServiceContext context) {}

  /**
   * Applies one committed operation and writes its answer.
   *
   * <p>If the operation is malformed, write an error answer in your own format instead of throwing
   * an exception. An exception stops the replica, because the state can no longer be trusted. To
   * handle exceptions instead, override {@link #onFailedOperation}.
   *
   * @param operation the operation, which is valid only during the call.
   * @param answer an expandable buffer, filled with zeros. Write the answer at index 0.
   * @return the length of the answer in bytes, 0 to {@link #MAX_ANSWER_LENGTH}. With any other
   *     value the operation counts as applied, but a remote client receives no answer.
   */
  int onOperation(Operation operation, MutableDirectBuffer answer);

  /**
   * Handles an exception from {@link #onOperation}. The default implementation rethrows the
   * exception, which stops the replica.
   *
   * <p>If you can guarantee that the failed operation changed no state on any node, write a
   * rejection instead. The replica then keeps running. This prevents one bad operation from
   * stopping all replicas, and from stopping them again at every restart. Outputs that the
   * operation produced before it failed are still sent.
   *
   * @param operation the failed operation, which is valid only during the call.
   * @param failure the exception. Do not copy its message into the answer, because the message may
   *     differ between nodes.
   * @param answer the buffer for the rejection. Write the rejection at index 0.
   * @return the length of the answer in bytes.
   */
  default int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    throw failure;
  }

  /**
   * Answers a read-only query from this node's current state. This method must not change fields,
   * change timers or publish outputs, because a query does not run on every node and is never
   * replayed. The default implementation refuses all queries.
   *
   * <p>If this method throws an exception, the client receives a refusal and the replica keeps
   * serving. Any exception other than {@link UnsupportedOperationException} also raises a notice.
   *
   * @param query the buffer that contains the query. It is valid only during the call.
   * @param offset the index at which the query starts.
   * @param length the length of the query in bytes.
   * @param answer an expandable buffer. Write the answer at index 0.
   * @return the length of the answer in bytes, 0 to {@link #MAX_ANSWER_LENGTH}.
   */
  default int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    throw new UnsupportedOperationException("this service does not support queries");
  }

  /**
   * Answers a query whose sender is known. Override this method if not every client may read
   * everything. The default implementation calls {@link #onQuery(DirectBuffer, int, int,
   * MutableDirectBuffer)}, whose rules, other parameters and result also apply here.
   *
   * @param sessionId the sender, for {@link ServiceContext#sessionName} and {@link
   *     ServiceContext#clientKey}. It is 0 only for a query of a replayed journal.
   */
  default int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return onQuery(query, offset, length, answer);
  }

  /**
   * Called when a timer fires. A timer fires at the same sequence number on every node. The default
   * implementation does nothing.
   *
   * @param correlationId the id that was passed to {@link ServiceContext#scheduleTimer}.
   * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
   */
  default void onTimer(long correlationId, long timestampNs) {}

  /**
   * Called when a client session opens, at the same sequence number on every node. The default
   * implementation does nothing.
   *
   * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionOpen(long sessionId, long timestampNs) {}

  /**
   * Called when a client session ends, at the same sequence number on every node. The default
   * implementation does nothing.
   *
   * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionClose(long sessionId, long timestampNs) {}

  /**
   * Called once when a client session ends, with the reason. The session's name and key are still
   * available from the {@link ServiceContext}. The default implementation calls {@link
   * #onSessionClose(long, long)}.
   *
   * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    onSessionClose(sessionId, timestampNs);
  }

  /**
   * Called when a session has opened its durable name, after {@link #onSessionOpen} and before its
   * first operation. An earlier session with that name may still be open, but none of its
   * operations is applied any more. Closing the new session does not undo that. The default
   * implementation does nothing.
   *
   * @param name the same as {@link ServiceContext#sessionName}.
   * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
   */
  default void onSessionNamed(long sessionId, String name, long timestampNs) {}

  /**
   * Called instead of a callback that an operator has skipped, at the same sequence number on every
   * node and in every replay. Do here what must happen in any case, such as consuming a message's
   * number, or scheduling the next timer. This method may change the state and publish outputs. If
   * it throws, the replica stops, and an operator can skip this call too. The default
   * implementation does nothing.
   *
   * <p>A change to this method that affects an earlier skip needs a new {@link #rulesVersion}.
   */
  default void onSkipped(SkippedEvent event) {}

  /**
   * Called when acknowledged operations may have been lost: after a forced promotion, an accepted
   * replay, an accepted directory, a restore, or a cold start that may lack committed records, as
   * after a reboot of the last primary's host. The call comes before any later operation, timer or
   * session event, at the same sequence number on every node and in every replay. Failovers,
   * switchovers and restarts that provably lost nothing do not cause it.
   *
   * <p>Clients may have seen answers and outputs that this state knows nothing of. Do here what
   * keeps them from being repeated, such as starting a new range of identifiers. This method may
   * change the state and publish outputs. If it throws, the replica stops, and an operator can skip
   * the call. The default implementation does nothing.
   *
   * <p>A change to this method that affects an earlier call needs a new {@link #rulesVersion}.
   */
  default void onHistoryLoss(HistoryLoss loss) {}

  /**
   * Called instead of an {@link #onHistoryLoss} that an operator has skipped. The rules of {@link
   * #onSkipped} apply. The default implementation does nothing.
   */
  default void onHistoryLossSkipped(HistoryLoss loss) {}

  /**
   * Returns a checksum of the whole state, which the nodes compare to detect divergence. Equal
   * states must have equal digests. Different states should almost always have different digests.
   * Hotpair calls this method often, so it must be cheap and must not allocate. Update the digest
   * incrementally.
   *
   * <p>The replica combines this value with its own checksum of all answers. Different answers on
   * two nodes are therefore detected even with the default value, 0. Override this method to also
   * detect differences in state that no answer has exposed yet.
   */
  default long digest() {
    return 0;
  }

  /**
   * Writes the whole state as a series of frames.
   *
   * @param output receives the frames in order.
   */
  void writeSnapshot(SnapshotOutput output);

  /**
   * Replaces the whole state with a snapshot that {@link #writeSnapshot} wrote.
   *
   * <p><b>Clear all state first, because the instance need not be new.</b> An embedded replica that
   * catches up reads its peer's snapshot into its running instance. {@code hotpair node} uses a new
   * instance instead. The replica stops if it finds a difference. {@code hotpair check}, the test
   * kit, the drill and the simulator fail a service that keeps part of its earlier state.
   *
   * @param input supplies the frames in the order in which they were written.
   * @throws IllegalArgumentException if the frames are not a snapshot of this service. The message
   *     should give the reason.
   */
  void readSnapshot(SnapshotInput input);

  /**
   * Called once, as the last callback, when Hotpair discards an instance that it obtained from your
   * factory. Free what the garbage collector cannot free, such as native memory or threads. Do not
   * free anything that instances share, because other instances may still be serving. The default
   * implementation does nothing.
   *
   * <p>The call can come on any thread, before {@link #onStart}, or after another callback has
   * thrown. If this method throws, Hotpair prints the exception to standard error and continues.
   * Hotpair never calls this method on an instance that you passed to it directly.
   *
   * <p>If you override this method, a node proves its snapshots once an hour instead of once per
   * launch. Each proof needs a new instance.
   */
  default void onInstanceDiscarded() {}
}
