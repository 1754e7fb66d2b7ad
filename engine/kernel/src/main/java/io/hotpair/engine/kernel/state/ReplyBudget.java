package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.service.ReplicatedService;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Bounds the total size of the answers that all sessions and names cache (L3).
 *
 * <p>At the bound, the least recently used cache loses its oldest answers first. Half of the budget
 * is divided equally among the caches, and a cache within its share loses nothing. A client with
 * long answers therefore cannot empty the caches of the others (I6).
 *
 * <p>Evictions depend only on what a snapshot contains, so all replicas evict the same answers.
 * Changing them needs a new rules version. Used only on the apply thread.
 */
final class ReplyBudget {

  /** An eviction frees this fraction of the budget, so that few operations search the caches. */
  private static final int EVICTION_DIVISOR = 256;

  private final Iterable<Session> sessions;
  private final SessionNames names;
  private final Limit total;
  private final Limit perCache;

  /** All caches in no particular order, or none if they must be counted again. */
  private final List<ReplyCache> caches = new ArrayList<>();

  private long bytes;
  private boolean isEnforced;

  ReplyBudget(Iterable<Session> sessions, SessionNames names, Capacities capacities) {
    this.sessions = sessions;
    this.names = names;
    total = capacities.get(Capacity.REPLY_BUDGET_BYTES);
    perCache = capacities.get(Capacity.REPLY_CACHE_BYTES);
  }

  /** Sets whether the bound applies. */
  void enforce(boolean value) {
    isEnforced = value;
  }

  /**
   * Evicts what earlier rules have cached beyond the bound. A restore must not call this: the text
   * for an invalid answer can exceed the bound, and the other replicas then evict only later.
   */
  void trim() {
    makeRoom(0);
  }

  /** Call this whenever a session or a name is added, removed or reassigned. */
  void onCachesChanged() {
    caches.clear();
  }

  /** Caches an answer. Room is made first, because the answer may be sent from the cache. */
  void put(ReplyCache cache, long clientSequence, long sequence, DirectBuffer answer, int length) {
    makeRoom(
        ReplyCache.ENTRY_BYTES
            + Math.min(Math.max(0, length), ReplicatedService.MAX_ANSWER_LENGTH));
    bytes -= cache.size();
    cache.put(clientSequence, sequence, answer, length, perCache);
    bytes += cache.size();
  }

  private void makeRoom(int needed) {
    if (!isEnforced) {
      return;
    }
    if (caches.isEmpty()) {
      count();
    }
    if (!total.isExceededBy(bytes + needed)) {
      return;
    }
    long maxBytes = total.value();
    long target = Math.max(maxBytes / 2, maxBytes - maxBytes / EVICTION_DIVISOR - needed);
    long share = maxBytes / 2 / caches.size();
    while (bytes > target) {
      // The target is at least the sum of the shares, so there is such a cache.
      ReplyCache cache = leastRecentlyUsedAbove(share);
      bytes -= cache.size();
      cache.trimTo(Math.max(share, target - bytes));
      bytes += cache.size();
    }
  }

  private ReplyCache leastRecentlyUsedAbove(long share) {
    ReplyCache found = null;
    for (int i = 0; i < caches.size(); i++) {
      ReplyCache cache = caches.get(i);
      if (cache.size() > share && (found == null || cache.lastSequence() < found.lastSequence())) {
        found = cache;
      }
    }
    return found;
  }

  private void count() {
    bytes = 0;
    for (Session session : sessions) {
      if (session.naming() != Session.Naming.NAMED) {
        add(session.replies());
      }
    }
    for (SessionNames.Entry entry : names.entries()) {
      add(entry.session().replies());
    }
  }

  private void add(ReplyCache cache) {
    caches.add(cache);
    bytes += cache.size();
  }
}
