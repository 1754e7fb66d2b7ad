package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.internal.wire.RegistrationRequestFrame;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.AdmitRequestDecoder;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.SiteReportDecoder;
import io.hotpair.transport.sbe.SpeaksDecoder;
import io.hotpair.transport.sbe.WireRole;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/** Decodes the control frames that reach a watchdog, in production and in the simulator. */
public final class WatchdogInbox implements ControlHandler {
  /**
   * How long a watchdog with an empty register waits before it joins the first cluster that
   * responds. The wait reveals whether a second cluster has the same name.
   */
  static final long DISCOVERY_NS = TimeUnit.MILLISECONDS.toNanos(300);

  private final String clusterName;
  private final ClusterId cluster;
  private final ClusterDiscovery pairs;
  private final HostClocks clocks;
  private final NanoClock clock;
  private final HeartbeatReader reader = new HeartbeatReader();
  private WatchdogProtocol protocol;

  public WatchdogInbox(
      String clusterName, ClusterId cluster, Notices notices, long discoveryNs, HostClocks clocks) {
    this.clusterName = clusterName;
    this.cluster = cluster;
    pairs = new ClusterDiscovery(cluster, notices, clusterName, discoveryNs);
    this.clocks = clocks;
    clock = clocks.monotonic();
  }

  /** Sets the receiver of the messages. Call it before the first frame is polled. */
  public void deliverTo(WatchdogProtocol receiver) {
    protocol = receiver;
  }

  @Override
  public void onHeartbeat(HeartbeatDecoder heartbeat) {
    if (heartbeat.role() != WireRole.OBSERVER) {
      clocks.onHeard(heartbeat.nodeId(), heartbeat.hostTimeNs());
    }
    protocol.onHeartbeat(reader.read(heartbeat), clock.nanoTime());
  }

  @Override
  public void onJoin(JoinDecoder join) {
    RegistrationRequestFrame frame = RegistrationRequestFrame.decode(join);
    if (frame.isFor(clusterName)) {
      protocol.onClaim(frame.request(), clock.nanoTime());
      if (!cluster.isKnown() && protocol.clusterId() != ClusterId.UNKNOWN) {
        cluster.set(protocol.clusterId()); // the request has made the watchdog create a cluster
      }
    }
  }

  @Override
  public void onPromise(PromiseDecoder promise) {
    long nowNs = clock.nanoTime();
    protocol.onExistingCluster();
    Promise said = pairs.isOfPair(promise.clusterId(), nowNs) ? PromiseFrame.decode(promise) : null;
    if (said != null) {
      protocol.onPromise(said, nowNs);
    }
  }

  @Override
  public void onSpeaks(SpeaksDecoder speaks) {
    protocol.onSpeaks(
        speaks.speakerId(),
        speaks.incarnation(),
        speaks.oldestWire(),
        speaks.newestWire(),
        clock.nanoTime());
  }

  @Override
  public void onSiteReport(SiteReportDecoder report) {
    protocol
        .sites()
        .watch()
        .onReport(
            report.nodeId(),
            report.lastEpoch(),
            report.lastSequence(),
            report.timestampNs() == 0
                ? ""
                : Instant.EPOCH.plusNanos(report.timestampNs()).toString(),
            report.roundTripNs());
  }

  @Override
  public void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {
    // The watchdog also receives node-to-node messages, including during a failover. Decode only
    // the type that it needs.
    if (templateId == AdmitRequestDecoder.TEMPLATE_ID) {
      PeerMessage message = PeerFrame.decode(templateId, buffer, offset);
      protocol.onAdmitRequest((PeerMessage.AdmitRequest) message, clock.nanoTime());
    }
  }
}
