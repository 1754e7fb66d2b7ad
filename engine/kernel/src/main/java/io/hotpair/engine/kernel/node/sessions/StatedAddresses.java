package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Passes the addresses that clients state for their sessions from the sequencing thread to the
 * apply thread (N6). A client whose address has changed keeps repeating it, so one may be dropped.
 */
final class StatedAddresses {
  record Stated(long sessionId, int responseStreamId, String responseChannel) {}

  private final OneToOneConcurrentArrayQueue<Stated> queue;
  private final Limit limit;

  StatedAddresses(Limit limit) {
    this.limit = limit;
    queue = new OneToOneConcurrentArrayQueue<>(Math.max(2, limit.intValue()));
  }

  void add(long sessionId, int responseStreamId, String responseChannel) {
    if (!queue.offer(new Stated(sessionId, responseStreamId, responseChannel))) {
      limit.onReached();
    }
  }

  @Nullable Stated poll() {
    return queue.poll();
  }
}
