package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.wire.TimelineField;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.transport.sbe.HeartbeatDecoder;

/** Decodes heartbeat frames into a {@link NodeReport}, without allocating. */
final class HeartbeatReader {
  private static final NodeRole[] ROLES = NodeRole.values();

  private final NodeReport report = new NodeReport();
  private final TimelineField timeline = new TimelineField();

  /** Decodes a heartbeat. The returned report is valid only until the next call. */
  NodeReport read(HeartbeatDecoder heartbeat) {
    report
        .from(heartbeat.nodeId(), ROLES[heartbeat.roleRaw() - 1], heartbeat.incarnation())
        .beat(heartbeat.beat(), heartbeat.timestampNs())
        .adopted(heartbeat.version(), heartbeat.epoch())
        .journal(heartbeat.lastEpoch(), heartbeat.held())
        .appended(heartbeat.appended())
        .complete(heartbeat.complete())
        .leaving(heartbeat.isLeaving() == 1)
        .progress(heartbeat.committed(), heartbeat.applied())
        .follows(heartbeat.registerId(), heartbeat.ownVersion())
        .timeline(timeline.decode(heartbeat, HeartbeatDecoder::timeline))
        .watchdogSilent(heartbeat.watchdogSilentNs())
        .received(heartbeat.receivedBytes())
        .forced(heartbeat.committedEpoch(), heartbeat.forcedEpoch(), heartbeat.forced());
    HeartbeatDecoder.PeersDecoder peers = heartbeat.peers();
    while (peers.hasNext()) {
      peers.next();
      report.addPeer(peers.peerId(), peers.silentNs(), peers.heardBeat());
    }
    return report;
  }
}
