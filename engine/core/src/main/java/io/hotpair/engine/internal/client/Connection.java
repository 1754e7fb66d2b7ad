package io.hotpair.engine.internal.client;

import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.SessionConfig;
import org.agrona.DirectBuffer;

/**
 * The interface through which an {@link io.hotpair.engine.client.AsyncSession} uses one session.
 * Tests substitute a fake for the network.
 */
public interface Connection extends AutoCloseable {
  /** See {@link io.hotpair.engine.client.HotpairClient#poll}. */
  int poll();

  boolean isOpen();

  /** See {@link io.hotpair.engine.client.HotpairClient#offer}. */
  long offer(DirectBuffer operation);

  /** See {@link io.hotpair.engine.client.HotpairClient#query}. */
  long query(DirectBuffer query, QueryMode mode);

  void cancelQuery(long number);

  /** Returns the cluster's limits, which are known once the session is open. */
  SessionConfig config();

  /** Returns the history that the session has seen, also after its end. */
  SeenHistory history();

  /** Returns the generation with which the open name was created, or 0 if that is unknown. */
  long firstGeneration();

  /**
   * Returns a replicated time by which the open name's operations before the last window were
   * applied, or 0 if that is unknown.
   */
  long windowStartNs();

  /** See {@link io.hotpair.engine.client.HotpairClient#silenceNs}. */
  long silenceNs();

  /** See {@link io.hotpair.engine.client.HotpairClient#standstill}. */
  String problem();

  /** Waits for a datagram or for {@link #wake}, for about a millisecond at most. */
  void idle(int workCount);

  /**
   * Ends the given thread's wait in {@link #idle}. Any thread may call this method, even after
   * {@link #close}.
   */
  void wake(Thread idler);

  @Override
  void close();
}
