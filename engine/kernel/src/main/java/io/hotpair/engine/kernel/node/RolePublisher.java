package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.NodeState;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.pipeline.ApplyStage;
import io.hotpair.engine.kernel.node.pipeline.Pipeline;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.sessions.SessionFeed;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;

/**
 * Publishes the node's role to other threads ({@link SharedRole}) and reports its changes as
 * events. Used on the sequencing thread.
 */
final class RolePublisher {
  private final Pipeline pipeline;
  private final Journal journal;
  private final ReplicaProtocol protocol;
  private final NodeEvents events;
  private final SharedRole sharedRole;
  private final SessionFeed sessions;
  private final ApplyStage applyStage;
  private long sequencingEpoch;
  private long lastSequenceAtChange;
  private boolean isAnsweringReported;
  private NodeState reportedState = NodeState.RECOVERING;

  RolePublisher(
      ReplicaProtocol protocol,
      SharedRole sharedRole,
      SessionFeed sessions,
      Pipeline pipeline,
      ApplyStage applyStage,
      NodePorts ports) {
    this.protocol = protocol;
    this.sharedRole = sharedRole;
    this.sessions = sessions;
    this.pipeline = pipeline;
    this.applyStage = applyStage;
    journal = ports.journal();
    events = ports.events();
  }

  void onView(View view) {
    sharedRole.view(view, protocol.role(), protocol.self().nodeId());
    events.onView(view, protocol.role().reported());
    publish();
  }

  void publish() {
    long epoch = protocol.isSequencing() ? protocol.view().epoch() : 0;
    if (protocol.isOutside()) {
      sharedRole.heldByPrimary(protocol.alignment().heldByPrimary());
    }
    protocol.sites().onJournal(journal.epochs());
    boolean isObserver = protocol.role().isBystander();
    boolean isMember = protocol.role() == NodeRole.HOT || protocol.role() == NodeRole.PRIMARY;
    boolean isAnswering = pipeline.hasStarted() && (isObserver ? isObserving() : isMember);
    boolean isConnected = pipeline.hasStarted() && !isObserver && protocol.isNear();
    if (epoch != sequencingEpoch
        || protocol.role() != sharedRole.role()
        || isConnected != sharedRole.isConnected()
        || isAnswering != sharedRole.isAnswering()) {
      if (epoch != 0 && epoch != sequencingEpoch) {
        sessions.onPromoted();
        events.onSequencing(epoch, journal.epochs().lastSequence());
      }
      if (isAnswering && !sharedRole.isAnswering()) {
        applyStage.state().lossEpoch().awaitStartOf(journal.epochs().lastEpoch());
      }
      sequencingEpoch = epoch;
      lastSequenceAtChange = journal.epochs().lastSequence();
      isAnsweringReported = false;
      sharedRole.set(protocol.role(), epoch, isConnected, isAnswering);
    }
    if (!isAnsweringReported && epoch != 0 && applyStage.applied() > lastSequenceAtChange) {
      isAnsweringReported = true;
      events.onAnswering(epoch);
    }
    NodeState state = NodeState.of(protocol, pipeline.isReplayed());
    if (state != reportedState) {
      reportedState = state;
      events.onState(state);
    }
  }

  /**
   * Returns whether an observer should answer queries. An observer starts answering when it is
   * nearly caught up, and continues while it aligns its journal with a new primary's.
   */
  private boolean isObserving() {
    return protocol.isNear() || (sharedRole.isAnswering() && !protocol.isPrefix());
  }
}
