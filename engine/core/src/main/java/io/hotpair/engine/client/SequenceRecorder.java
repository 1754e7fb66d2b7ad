package io.hotpair.engine.client;

/**
 * Stores an operation's client sequence before the operation is sent. After a crash, the next
 * process can then look up the operation's {@linkplain AsyncClient#outcome outcome}.
 *
 * <p>A client runs its recorders one at a time, on a dedicated thread. A recorder may block. This
 * delays later operations, but does not affect the session.
 *
 * <p>If an operation is never applied, its number is reused. This can happen after a crash, a
 * timeout, or an exception from the recorder. A recorder must therefore <b>first delete every
 * stored entry with this client sequence or a higher one</b>, and then store the new entry. Entries
 * with lower numbers are final, because their operations are applied or in flight.
 */
@FunctionalInterface
public interface SequenceRecorder {
  /**
   * Stores the client sequence durably.
   *
   * @param generation a fencing token. This process may have been replaced without knowing it, so
   *     throw an exception if the store has an entry with a higher generation. Make this check in
   *     the same transaction as the writes.
   * @param clientSequence the number that the operation will have.
   * @throws Exception to withdraw the operation. The operation's future then fails with {@link
   *     NotAppliedException.Reason#NOT_RECORDED}, with this exception as the cause.
   */
  void record(long generation, long clientSequence) throws Exception;
}
