package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.state.LinkSession;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2LongHashMap;

/** Tracks when each session's last message arrived. Used on the sequencing thread. */
final class SessionTimeouts {
  private static final long NEVER = Long.MIN_VALUE;

  private final ClientSequences sessions;
  private final LongPredicate isLive;
  private final Long2LongHashMap lastReceivedNs = new Long2LongHashMap(NEVER);
  private final LongConsumer restarter = this::restart;
  private final LongConsumer inProcessRestarter = this::restartIfInProcess;
  private long nowNs;

  /**
   * Creates the table.
   *
   * @param isLive tests whether a session's client is in this process and can still offer
   *     operations.
   */
  SessionTimeouts(ClientSequences sessions, LongPredicate isLive) {
    this.sessions = sessions;
    this.isLive = isLive;
  }

  void onTime(long timeNs) {
    nowNs = timeNs;
  }

  void restart(long sessionId) {
    lastReceivedNs.put(sessionId, nowNs);
  }

  void restartAll() {
    sessions.forEachSession(restarter);
  }

  long receivedAtNs(long sessionId) {
    return lastReceivedNs.get(sessionId);
  }

  void forget(long sessionId) {
    lastReceivedNs.remove(sessionId);
  }

  /**
   * Restarts a session's timeout if the session belongs to a link, or to a client in this process
   * that is still usable. The in-process sessions of other processes are left to expire, because
   * their clients cannot reach this primary.
   */
  private void restartIfInProcess(long sessionId) {
    if (LinkSession.isLink(sessionId)
        || (SessionIds.isInProcess(sessionId)
            && (isLive.test(sessionId) || !lastReceivedNs.containsKey(sessionId)))) {
      restart(sessionId);
    }
  }

  /** Passes the sessions that have timed out to a closer, which returns false if it must retry. */
  void expire(long timeoutNs, LongPredicate closer) {
    sessions.forEachSession(inProcessRestarter);
    Long2LongHashMap.EntryIterator entries = lastReceivedNs.entrySet().iterator();
    while (entries.hasNext()) {
      entries.next();
      if (nowNs - entries.getLongValue() > timeoutNs && closer.test(entries.getLongKey())) {
        entries.remove();
      }
    }
  }

  /** A standby does not expire sessions, so its table would otherwise keep growing. */
  void forgetClosed() {
    Long2LongHashMap.KeyIterator ids = lastReceivedNs.keySet().iterator();
    while (ids.hasNext()) {
      if (sessions.last(ids.nextValue()) == ClientSequences.UNKNOWN) {
        ids.remove();
      }
    }
  }
}
