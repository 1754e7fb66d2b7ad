package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.TimelineField;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.PeerTable;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.RecordHandler;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.PrepareDecoder;
import io.hotpair.transport.sbe.SpeaksDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WireRole;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes messages from other nodes and from the watchdog, and passes them to the node. Used on the
 * sequencing thread.
 */
public final class PeerAdapter implements ControlHandler, RecordHandler, CatchUpHandler {
  private final int nodeId;
  private final FollowedRegister register;
  private final Consumer<WelcomeDecoder> welcomes;
  private final Node node;
  private final DivergenceHandler onDivergence;
  private final HostClocks hostClocks;
  private final NanoClock clock;
  private final TimelineField timelines = new TimelineField();
  private RelayedIngress relayed;

  /** A callback that stops this node when its state differs from the primary's. */
  @FunctionalInterface
  public interface DivergenceHandler {
    void onDivergence(int primaryId, long sequence);
  }

  public PeerAdapter(
      Node node,
      FollowedRegister register,
      Consumer<WelcomeDecoder> welcomes,
      DivergenceHandler onDivergence,
      HostClocks hostClocks) {
    nodeId = node.protocol().self().nodeId();
    this.register = register;
    this.welcomes = welcomes;
    this.node = node;
    this.onDivergence = onDivergence;
    this.hostClocks = hostClocks;
    clock = hostClocks.monotonic();
  }

  /**
   * Sets the handler for the client messages that standbys relay. Call this before polling the
   * catch-up stream, which carries those messages.
   */
  void passRelayedTo(IngressHandler clients) {
    relayed = new RelayedIngress(node.relayInbox(), clients);
  }

  @Override
  public void onView(ViewDecoder view) {
    Timeline timeline = timelines.decode(view, ViewDecoder::timeline);
    if (!node.timeline().mayFollow(timeline) || !register.onRegisterId(view.registerId())) {
      return;
    }
    boolean mayInstall = node.timeline().onView(timeline, view.primaryId());
    int targetId = view.targetId();
    long targetIncarnation = view.targetIncarnation();
    if (view.edition() == ViewFrame.RELAYED) {
      if (mayInstall && isForThis(targetId, targetIncarnation)) {
        node.onRelayedView(ViewFrame.decodeKept(view));
      }
      return;
    }
    hostClocks.onHeard(Topology.WATCHDOG_ID, view.hostTimeNs());
    if (node.outputs() != null) {
      node.outputs().onCurrentEpoch(view.epoch());
    }
    boolean isNewer =
        node.isNewerView(targetId, targetIncarnation, view.version(), clock.nanoTime());
    if (view.edition() == ViewFrame.SHUTDOWN) {
      node.protocol().onWatchdogEnd();
      return;
    }
    StoredRegister kept = node.keptRegister();
    if (mayInstall
        && (isNewer || (kept != null && kept.isOutdated(view.version(), view.edition())))) {
      int edition = view.edition();
      StoredView received = ViewFrame.decodeKept(view);
      if (kept != null && isForThis(targetId, targetIncarnation)) {
        kept.onView(received, edition);
      }
      if (isNewer) {
        node.onView(received.view());
      }
    }
  }

  @Override
  public void onPrepare(PrepareDecoder prepare) {
    StoredRegister kept = node.keptRegister();
    if (kept != null) {
      // A watchdog that gets no promise still gets a response, from which it learns the timeline.
      boolean mayPromise =
          node.timeline().mayFollow(timelines.decode(prepare, PrepareDecoder::timeline));
      kept.onPrepareRequest(
          new StoredRegister.PrepareRequest(
              mayPromise ? prepare.registerId() : 0,
              prepare.clusterId(),
              prepare.clusterName(),
              prepare.speakerId(),
              new WireVersions(prepare.oldestWire(), prepare.newestWire())));
    }
  }

  @Override
  public void onWelcome(WelcomeDecoder welcome) {
    welcomes.accept(welcome);
  }

  @Override
  public void onHeartbeat(HeartbeatDecoder heartbeat) {
    Timeline timeline = timelines.decode(heartbeat, HeartbeatDecoder::timeline);
    if (heartbeat.role() != WireRole.OBSERVER
        && !node.timeline().onPeer(timeline, heartbeat.forcedEpoch())) {
      if (timeline.descendsFrom(node.timeline().stored())) {
        // The sender is reachable, and may be the primary of the next view.
        node.onHeard(heartbeat.nodeId(), heartbeat.incarnation(), clock.nanoTime());
      }
      return;
    }
    int fromId = heartbeat.nodeId();
    long fromIncarnation = heartbeat.incarnation();
    long epoch = heartbeat.epoch();
    long nowNs = clock.nanoTime();
    if (epoch > 0 && epoch == heartbeat.lastEpoch()) {
      node.onAck(fromId, fromIncarnation, epoch, heartbeat.held(), heartbeat.committed(), nowNs);
    } else {
      node.onHeard(fromId, fromIncarnation, nowNs);
    }
    if (heartbeat.role() == WireRole.OBSERVER) {
      node.onObserverAt(fromId, heartbeat.lastEpoch(), heartbeat.held());
    }
    node.onBeat(fromId, fromIncarnation, heartbeat.beat(), heartbeat.version(), nowNs);
    PeerTable heard = node.protocol().peers();
    heard.onApplied(fromId, fromIncarnation, heartbeat.applied(), heartbeat.committed());
    heard.onRules(fromId, fromIncarnation, heartbeat.hotpairRules(), heartbeat.serviceRules());
    if (heartbeat.probe() != HeartbeatDecoder.probeNullValue()) {
      heard.onEcho(
          fromId,
          fromIncarnation,
          heartbeat.probe(),
          TimeUnit.MILLISECONDS.toNanos(heartbeat.probationMs()));
    }
    if (heard.incarnation(fromId) == fromIncarnation && heartbeat.role() != WireRole.OBSERVER) {
      hostClocks.onHeard(fromId, heartbeat.hostTimeNs());
    }
    long differsAt =
        node.onDigest(
            fromId, heartbeat.lastEpoch(), heartbeat.digestSequence(), heartbeat.digest());
    if (differsAt != 0) {
      // The sender may be another standby, if a saved digest of the primary was compared.
      onDivergence.onDivergence(node.protocol().view().primaryId(), differsAt);
    }
  }

  @Override
  public void onSpeaks(SpeaksDecoder speaks) {
    if (NodeIds.isValid(speaks.speakerId())) {
      node.protocol().peers().onWire(speaks.speakerId(), speaks.incarnation(), speaks.newestWire());
    }
  }

  @Override
  public void onAck(int fromId, long fromIncarnation, long epoch, long held, long committed) {
    node.onAck(fromId, fromIncarnation, epoch, held, committed, clock.nanoTime());
  }

  @Override
  public void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {
    PeerMessage message = PeerFrame.decode(templateId, buffer, offset);
    if (message.isFor(node.protocol().self())) {
      node.on(message);
    }
  }

  @Override
  public void onSnapshotChunk(
      int fromId,
      int targetId,
      long targetIncarnation,
      long epoch,
      long snapshotSequence,
      long snapshotEpoch,
      long totalLength,
      long pieceOffset,
      DirectBuffer buffer,
      int offset,
      int length) {
    if (isForThis(targetId, targetIncarnation)) {
      node.onSnapshotPiece(
          epoch,
          new SnapshotChunk(
              snapshotSequence,
              snapshotEpoch,
              totalLength,
              pieceOffset,
              new UnsafeBuffer(buffer, offset, length)));
    }
  }

  @Override
  public boolean onRecord(int source, DirectBuffer buffer, int offset, int length) {
    return node.onLiveRecord(buffer, offset, length);
  }

  @Override
  public void onPartialRecord(int length) {
    node.onPartialRecord(length);
  }

  @Override
  public void onProbe(long token) {
    node.protocol().probation().onProbe(token);
  }

  @Override
  public boolean onCatchUp(
      int fromId,
      int targetId,
      long targetIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length) {
    return !isForThis(targetId, targetIncarnation)
        || node.onCatchUpRecord(epoch, buffer, offset, length);
  }

  @Override
  public boolean onRelayed(
      int fromId, int targetId, long sessionId, DirectBuffer buffer, int offset, int length) {
    return targetId != nodeId || relayed.onFrame(fromId, sessionId, buffer, offset, length);
  }

  @Override
  public void onRelayRequest(int fromId, long sessionId, boolean isWanted) {
    node.relay().onRequest(fromId, sessionId, isWanted);
  }

  private boolean isForThis(int targetId, long targetIncarnation) {
    return targetId == nodeId && targetIncarnation == node.protocol().incarnation();
  }
}
