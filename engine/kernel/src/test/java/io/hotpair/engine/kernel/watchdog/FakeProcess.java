package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Collection;
import java.util.List;

/** A node process that registers, sends heartbeats and installs views. */
public final class FakeProcess {
  static final ClusterConfiguration TERMS = new ClusterConfiguration(512, 64, 64);
  static final WireVersions FIRST_WIRE = new WireVersions(6, 6);

  final int nodeId;
  final long processId;
  final FakeDirectory directory;
  ClusterConfiguration configuration = TERMS;
  WireVersions wire = FIRST_WIRE;
  NodeDetails details = NodeDetails.NONE;
  public long incarnation;
  public View view = View.NONE;
  boolean isRunning = true;
  boolean isLeaving;
  public boolean isObserver;
  public String refusal = "";

  /** The commit position of a process in the inactive site. */
  long followedTo;

  private final List<Integer> peers;
  private long beats;
  private long heardAtNs;

  /** Creates a process whose settings list the nodes in {@code peers}. */
  FakeProcess(int nodeId, long processId, FakeDirectory directory, Collection<Integer> peers) {
    this.peers = List.copyOf(peers);
    this.nodeId = nodeId;
    this.processId = processId;
    this.directory = directory;
  }

  RegistrationRequest request() {
    return new RegistrationRequest(
        nodeId,
        processId,
        processId,
        0,
        directory.clusterId,
        directory.registerId,
        directory.lastIncarnation,
        directory.ownVersion,
        directory.journal,
        configuration,
        wire,
        directory.storage(processId),
        isObserver,
        directory.kept.timeline(),
        details);
  }

  void onWelcome(RegistrationResponse answer) {
    refusal = answer.reason();
    if (answer.isAccepted() && (incarnation == 0 || mustRegisterAgain())) {
      incarnation = answer.incarnation();
      directory.lastIncarnation = incarnation;
      directory.clusterId = answer.clusterId();
      directory.registerId = answer.registerId();
    }
  }

  void onView(StoredView kept, long nowNs) {
    long registerId = kept.registerId();
    View told = kept.view();
    if (!kept.timeline().covers(directory.kept.timeline())) {
      return;
    }
    if (registerId > directory.registerId) {
      directory.registerId = registerId;
    }
    if (registerId < directory.registerId) {
      return;
    }
    heardAtNs = nowNs;
    if (told.version() >= directory.kept.view().version()) {
      boolean isSameView = told.version() == directory.kept.view().version();
      directory.newcomer = isSameView ? directory.newcomer : null;
      directory.kept = kept;
    }
    if (told.version() <= view.version()) {
      return;
    }
    view = told;
    if (!kept.needsPredecessorOf(new Member(nodeId, incarnation))) {
      directory.ownVersion = Math.max(directory.ownVersion, told.version());
    }
    if (isPrimary() && directory.journal.epoch() < told.epoch()) {
      directory.journal = new Position(told.epoch(), directory.journal.sequence() + 1);
    }
  }

  /** Handles a watchdog's request for the stored view and for a promise. */
  Promise onQuestion(long registerId, Timeline timeline, long nowNs) {
    if (!directory.isHung && timeline.covers(directory.kept.timeline())) {
      directory.registerId = Math.max(directory.registerId, registerId);
    }
    long silentNs = nowNs - heardAtNs;
    // As on the wire, the response does not contain the end of the journal.
    RegistrationRequest self = request().as(incarnation).withJournal(Position.START);
    return new Promise(self, directory.registerId, silentNs, directory.kept, directory.newcomer);
  }

  /** Returns whether an earlier watchdog has registered this process, which is no member (W1). */
  boolean mustRegisterAgain() {
    return !isObserver && !isMember() && incarnation < Ballot.base(directory.registerId);
  }

  boolean isMember() {
    return isRunning && view.names(nodeId, incarnation);
  }

  public boolean isPrimary() {
    return isMember() && view.primaryId() == nodeId;
  }

  private NodeRole role() {
    if (isObserver) {
      return NodeRole.OBSERVER;
    }
    if (isMember()) {
      return isPrimary() ? NodeRole.PRIMARY : NodeRole.HOT;
    }
    return view.version() > 0 ? NodeRole.CATCHING_UP : NodeRole.RECOVERING;
  }

  NodeReport report(NodeReport report, long nowNs) {
    NodeRole role = role();
    Position journal = directory.journal;
    long committed = isMember() ? journal.sequence() : followedTo;
    report
        .from(nodeId, role, incarnation)
        .beat(++beats, nowNs)
        .adopted(view.version(), view.epoch())
        .journal(journal.epoch(), journal.sequence())
        .progress(committed, committed)
        .leaving(isLeaving)
        .timeline(directory.kept.timeline())
        .follows(directory.registerId, directory.ownVersion)
        .forced(journal.epoch(), journal.epoch(), Math.max(0, committed - directory.unsynced));
    peers.forEach(peer -> report.addPeer(peer, Long.MAX_VALUE, 0));
    return report;
  }
}
