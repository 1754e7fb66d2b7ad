package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.registration.Promises;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks where the journals of running processes end, so that a standby watchdog can choose the
 * newest journal for a forced promotion (P9). A response to a poll does not contain that position.
 * A registered process reports it in heartbeats, and any other process in registration requests.
 */
public final class JournalEnds {
  private final NodeTable nodes;
  private final int limit;

  /** Each process's last registration request, from the oldest request on. */
  private final Map<Long, RegistrationRequest> byProcess = new LinkedHashMap<>();

  public JournalEnds(NodeTable nodes) {
    this.nodes = nodes;
    limit = Promises.MAX_PER_NODE * nodes.all().length;
  }

  public void onClaim(RegistrationRequest request) {
    byProcess.remove(request.processId());
    byProcess.put(request.processId(), request);
    if (byProcess.size() > limit) {
      byProcess.remove(byProcess.keySet().iterator().next());
    }
  }

  /** Returns the request from a poll response, with the last known end of the sender's journal. */
  public RegistrationRequest complete(RegistrationRequest polled) {
    NodeReport report = nodes.get(polled.nodeId()).report();
    boolean hasHeartbeat =
        polled.incarnation() != 0 && polled.incarnation() == report.incarnation();
    RegistrationRequest claim = byProcess.getOrDefault(polled.processId(), polled);
    return polled.withJournal(hasHeartbeat ? report.journal() : claim.journal());
  }

  /** Returns a poll response with the sender's host name and path, which the frame lacks. */
  public Promise labelled(Promise promise) {
    RegistrationRequest polled = promise.request();
    StorageIdentity storage = byProcess.getOrDefault(polled.processId(), polled).storage();
    return new Promise(
        polled.at(storage),
        promise.registerId(),
        promise.silentNs(),
        promise.kept(),
        promise.newcomer());
  }

  public TableSize tableSize() {
    return new TableSize("journal ends", byProcess.size(), limit);
  }
}
