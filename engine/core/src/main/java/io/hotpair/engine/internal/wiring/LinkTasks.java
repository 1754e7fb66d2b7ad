package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.LinkRequests;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import java.io.IOException;
import java.nio.file.Path;

/** Serves the operators' requests for the links into a node, on a background thread. */
final class LinkTasks {

  private final LinkFeeds links;
  private final LinkRequests requests;
  private final EventLog log;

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
    requests.serve(links, log);
    return 0;
  }
}
