package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.RecordHandler;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WireRole;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.lang.reflect.Proxy;
import org.agrona.concurrent.UnsafeBuffer;

/** A node that only sends heartbeats and installs views, using the real wire protocol. */
final class HeartbeatingNode implements ControlHandler, AutoCloseable {
  final int id;
  final long incarnation;
  private final NodeTransport transport;
  private long beats;
  private long registerId;
  private long beatsAtFollowing;
  View view = View.NONE;

  /** The applied position reported in the next heartbeats. */
  long applied;

  HeartbeatingNode(
      MediaDriverLauncher driver, Topology topology, long clusterId, int id, long incarnation) {
    ClusterId cluster = new ClusterId((other, source) -> {});
    cluster.set(clusterId);
    this.id = id;
    this.incarnation = incarnation;
    NodeHandlers handlers =
        new NodeHandlers(
            this,
            unused(RecordHandler.class),
            unused(CatchUpHandler.class),
            unused(IngressHandler.class));
    transport = new NodeTransport(driver, topology, id, handlers, new FrameRejections(), cluster);
  }

  private static <T> T unused(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, args) -> {
              throw new UnsupportedOperationException(method.getName());
            }));
  }

  @Override
  public void onView(ViewDecoder told) {
    if (registerId != told.registerId()) {
      registerId = told.registerId();
      beatsAtFollowing = beats;
    }
    if (told.targetId() == id
        && told.targetIncarnation() == incarnation
        && told.version() > view.version()) {
      view = ViewFrame.decodeKept(told).view();
    }
  }

  void poll() {
    transport.pollControl(64);
  }

  void beat() {
    WireRole role = WireRole.RECOVERING;
    if (view.names(id, incarnation)) {
      role = view.primaryId() == id ? WireRole.PRIMARY : WireRole.HOT;
    }
    HeartbeatEncoder beat = transport.control().beginHeartbeat();
    beat.nodeId(id)
        .role(role)
        .incarnation(incarnation)
        .version(view.version())
        .epoch(view.epoch())
        .lastEpoch(0)
        .held(0)
        .committed(0)
        .applied(applied)
        .digestSequence(0)
        .digest(0)
        .timestampNs(System.nanoTime())
        .watchdogSilentNs(0)
        .beat(++beats)
        .hotpairRules(0)
        .serviceRules(0)
        .registerId(registerId)
        .committedEpoch(0)
        .forcedEpoch(0)
        .forced(0)
        .ownVersion(0)
        .peersCount(1)
        .next()
        .peerId(1 - id)
        .silentNs(Long.MAX_VALUE)
        .heardBeat(0);
    transport.control().send();
  }

  /**
   * Returns whether the watchdog has received a heartbeat that follows its register. Allows for the
   * latest heartbeat still being in flight.
   */
  boolean isFollowing() {
    return registerId != 0 && beats >= beatsAtFollowing + 2;
  }

  /** Returns whether the request was sent. Aeron refuses an offer that does not fit its term. */
  boolean askFor(HeartbeatingNode newcomer) {
    PeerMessage request =
        new PeerMessage.AdmitRequest(
            new Member(id, incarnation),
            view.version(),
            new Member(newcomer.id, newcomer.incarnation));
    UnsafeBuffer frame = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
    return transport.control().send(frame, PeerFrame.encode(request, frame));
  }

  @Override
  public void close() {
    transport.close();
  }
}
