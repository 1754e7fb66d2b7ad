package io.hotpair.benchmarks.system;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.process.server.ProcessLog;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The event log of an Aeron Cluster or Ratis node. The events are {@code role}, {@code settled} and
 * {@code electing}.
 */
final class PeerEvents implements AutoCloseable {
  private final EventLog log;
  private boolean isSettled;

  PeerEvents(Path directory, int nodeId) throws IOException {
    String name = Site.nameOf(nodeId);
    log = EventLog.open(ProcessLog.file(directory, name), name);
  }

  void role(String role) {
    log.event("role", "role", role);
  }

  void settled(boolean isNow) {
    if (isNow != isSettled) {
      isSettled = isNow;
      log.event(isNow ? "settled" : "electing");
    }
  }

  @Override
  public void close() {
    log.close();
  }
}
