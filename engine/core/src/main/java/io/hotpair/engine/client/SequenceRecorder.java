package io.hotpair.engine.client;

import org.jspecify.annotations.NullMarked;

/**
 * Stores an operation's client sequence before the operation is sent, so that the next process can
 * look up its {@linkplain AsyncClient#outcome outcome} after a crash.
 *
 * <p>A client runs its recorders one at a time, on a thread that does nothing else. A recorder may
 * block, which delays the operations behind it but not the session.
 *
 * <p>The number of an operation that was never applied is handed out again: after a crash, a
 * timeout, or an exception from the recorder. So <b>first delete every stored entry with this
 * client sequence or a higher one</b>, then store the new entry. All entries with lower numbers are
 * final: each belongs to an operation that is applied or in flight.
 */
@NullMarked
@FunctionalInterface
public interface SequenceRecorder {
  /**
   * Stores the client sequence durably.
   *
   * @param generation a fencing token. A process that was replaced may not know it yet, so throw if
   *     the store has an entry of a higher generation. Check that atomically with the writes.
   * @param clientSequence the number that the operation will have.
   * @throws Exception to withdraw the operation. Its future fails with {@link
   *     NotAppliedException.Reason#NOT_RECORDED}, and has the exception as its cause.
   */
  void record(long generation, long clientSequence) throws Exception;
}
