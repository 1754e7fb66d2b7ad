package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.wire.RegistrationResponseFrame;
import io.hotpair.engine.internal.wire.TimelineField;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.sbe.PrepareEncoder;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/** Encodes and sends views and responses to registration requests. */
public final class ViewWriter implements ViewSender {
  private static final int ATTEMPTS = 3;

  private final ControlPublisher control;
  private final Register register;
  private final Roster roster;
  private final Runnable flush;
  private final ClusterId cluster;
  private final HostClocks clocks;
  private final NanoClock clock;
  private final Int2ObjectHashMap<Member> told = new Int2ObjectHashMap<>();
  private StoredView kept;
  private ClusterMetadata metadata;

  /** A counter, because a hash of the metadata can stay the same when a node restarts. */
  private int edition;

  /**
   * Creates the writer.
   *
   * @param flush transmits the frames that have been buffered
   */
  public ViewWriter(
      ControlPublisher control,
      Register register,
      Roster roster,
      ClusterId cluster,
      HostClocks clocks,
      Runnable flush) {
    this.cluster = cluster;
    this.clocks = clocks;
    clock = clocks.monotonic();
    this.control = control;
    this.register = register;
    this.roster = roster;
    this.flush = flush;
    // A restarted watchdog must not repeat the editions of its predecessor.
    edition = Hashing.hash(clocks.hostTimeNs());
  }

  @Override
  public void tell(View view, int nodeId, long incarnation) {
    encode(view, nodeId, incarnation);
    send();
  }

  @Override
  public void remind(View view, int nodeId, long incarnation) {
    encode(view, nodeId, incarnation);
    for (int i = 0; i < ATTEMPTS && !control.sendOptional(); i++) {
      Thread.onSpinWait();
    }
  }

  private void encode(View view, int nodeId, long incarnation) {
    update(view);
    Member node = told.get(nodeId);
    if (node == null || node.incarnation() != incarnation) {
      node = new Member(nodeId, incarnation);
      told.put(nodeId, node);
    }
    ViewFrame.encode(
        control.beginView(), kept, node, edition, clock.nanoTime(), clocks.hostTimeNs());
  }

  /** Notifies every node that was sent a view that this watchdog is shutting down. */
  void end() {
    if (kept != null) {
      for (Member node : told.values()) {
        ViewFrame.encode(
            control.beginView(), kept, node, ViewFrame.SHUTDOWN, 0, clocks.hostTimeNs());
        send();
      }
      flush.run();
    }
  }

  /** Rebuilds the {@link StoredView} for the nodes, but only if its content has changed. */
  private void update(View view) {
    if (kept == null
        || kept.view() != view
        || kept.registerId() != register.id()
        || kept.former() != register.former()
        || metadata != register.metadata()) {
      metadata = register.metadata();
      kept = ViewFrame.fit(register.kept(view), control.maxBodyLength());
      edition = (edition + 1) & Integer.MAX_VALUE;
    }
  }

  @Override
  public void ask(long registerId, Timeline timeline) {
    PrepareEncoder prepare = control.beginPrepare();
    TimelineField.encode(timeline, prepare, PrepareEncoder::timeline);
    prepare
        .registerId(registerId)
        .clusterId(cluster.get())
        .speakerId(roster.speakerId())
        .oldestWire(roster.wire().oldest())
        .newestWire(roster.wire().newest())
        .clusterName(register.cluster());
    send();
  }

  @Override
  public void flush() {
    flush.run();
  }

  @Override
  public void answer(RegistrationRequest request, RegistrationResponse answer) {
    RegistrationResponseFrame.encode(
        control.beginWelcome(), control.maxBodyLength(), request, answer);
    send();
  }

  private void send() {
    // Aeron rejects one offer when it rotates its term. Any other failure is repaired when the view
    // is next resent.
    for (int i = 0; i < ATTEMPTS && !control.send(); i++) {
      Thread.onSpinWait();
    }
  }
}
