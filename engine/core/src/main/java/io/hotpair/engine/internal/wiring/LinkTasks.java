package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.LinkRequests;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The background work of the links into a node: fsyncs for confirmations, and operators' requests.
 */
final class LinkTasks {
  private static final long SYNC_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final LinkFeeds links;
  private final LinkRequests requests;
  private final EventLog log;
  private long nextSyncNs = System.nanoTime();

  LinkTasks(LinkFeeds links, Path directory, EventLog log) {
    this.links = links;
    this.log = log;
    requests = new LinkRequests(directory);
    try {
      requests.withdraw();
    } catch (IOException e) {
      log.event("requestNotTakenBack", "why", e.toString());
    }
  }

  int doWork() {
    long nowNs = System.nanoTime();
    if (nowNs - nextSyncNs >= 0) {
      nextSyncNs = nowNs + SYNC_INTERVAL_NS;
      links.syncJournal();
    }
    requests.serve(links, log);
    return 0;
  }
}
