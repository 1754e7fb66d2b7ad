package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.AdoptedView;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.EpochTable;

/**
 * A replica's protocol state: its view, its role and its commit position (P2 to P8). This class
 * performs no I/O. {@link Node} reports events to it and acts on its decisions. Used on the
 * sequencing thread.
 *
 * <p>For each received record, the node calls {@link #judge}. It calls {@link #onTaken} when the
 * record is in the ring, and {@link #onJournaled} when it is in the journal. All accepted records
 * must be journaled before any other event is reported.
 */
public final class ReplicaProtocol implements AdoptedView {
  private final EpochTable epochs;
  private final long watchdogSilenceNs;
  private final AppendPositions holds = new AppendPositions();
  private final PeerTable peers = new PeerTable();
  private final Admission admission = new Admission();
  private final LogTail tail = new LogTail();
  private final CommitRule commitRule;
  private final StandbyAlignment alignment;
  private final ReplicaAdmission newcomers;
  private Member self;
  private View view = View.NONE;
  private NodeRole role = NodeRole.RECOVERING;
  private long announced;
  private long committed;
  private boolean isEpochStartDue;
  private boolean isColdStart;
  private boolean isWatchdogPresent;
  private long watchdogSeenAtNs;

  public ReplicaProtocol(int nodeId, EpochTable epochs, ProtocolSettings settings) {
    this.epochs = epochs;
    self = new Member(nodeId, 0);
    watchdogSilenceNs = settings.watchdogSilenceNs();
    commitRule = new CommitRule(nodeId, holds, admission);
    alignment = new StandbyAlignment(epochs, tail, settings);
    newcomers = new ReplicaAdmission(nodeId, holds, peers, admission, settings);
    tail.moveTo(epochs.lastEpoch(), epochs.lastSequence());
  }

  /** Makes this process an observer, regardless of any view (P12). Call this first. */
  void observe() {
    role = NodeRole.OBSERVER;
  }

  /**
   * Sets the incarnation that the watchdog has assigned. A process outside the view is registered
   * again when another watchdog takes over.
   */
  public void onRegistered(long given) {
    if (given <= self.incarnation() || isMember()) {
      throw new IllegalStateException(
          "this process is already registered, as incarnation " + self.incarnation());
    }
    self = new Member(self.nodeId(), given);
  }

  /**
   * Returns whether a view is addressed to this incarnation and has a higher version than the
   * installed view (P2).
   */
  boolean isNewerView(int targetId, long targetIncarnation, long version, long nowNs) {
    if (targetId != self.nodeId() || targetIncarnation != self.incarnation()) {
      return false;
    }
    isWatchdogPresent = true;
    watchdogSeenAtNs = nowNs;
    return version > view.version();
  }

  /**
   * Handles a clean shutdown of the watchdog, so that a standby watchdog need not wait for the
   * timeout.
   */
  public void onWatchdogEnd() {
    isWatchdogPresent = false;
  }

  /** Installs a newer view. All accepted records must be in the journal. */
  public void installView(View next) {
    if (next.version() <= view.version()) {
      throw new IllegalArgumentException("view " + next + " is not above " + view);
    }
    boolean needsAlignment = next.epoch() != view.epoch() || role == NodeRole.RECOVERING;
    boolean wasMember = isMember();
    view = next;
    role = roleIn(next);
    isColdStart = role == NodeRole.PRIMARY && !wasMember;
    peers.onView(next);
    newcomers.reset();
    admission.onView(next);
    if (needsAlignment) {
      announced = 0;
      isEpochStartDue = role == NodeRole.PRIMARY;
      alignment.reset();
    } else if (awaitsEpochStart()) {
      isEpochStartDue = true;
    }
    updateCommitted();
  }

  private NodeRole roleIn(View next) {
    if (role == NodeRole.OBSERVER) {
      return role;
    }
    if (!next.names(self.nodeId(), self.incarnation())) {
      return NodeRole.CATCHING_UP;
    }
    return next.primaryId() == self.nodeId() ? NodeRole.PRIMARY : NodeRole.HOT;
  }

  /** Returns whether this node still has to publish an EpochStart record. */
  boolean isEpochStartDue() {
    return isEpochStartDue;
  }

  /** Notes that the EpochStart record was published to the ring. */
  public void onEpochStarted() {
    isEpochStartDue = false;
  }

  /**
   * Handles a peer's ack, which carries its append position in an epoch and its commit position.
   */
  public void onAck(
      int fromId, long fromIncarnation, long epoch, long held, long peerCommitted, long nowNs) {
    if (!peers.onHeard(fromId, fromIncarnation, nowNs)) {
      return;
    }
    holds.onAck(fromId, fromIncarnation, epoch, held);
    if (epoch == view.epoch() && view.names(fromId, fromIncarnation)) {
      announced = Math.max(announced, peerCommitted);
      if (fromId == view.primaryId()) {
        alignment.onPrimaryHeld(held, nowNs);
      }
    }
    updateCommitted();
  }

  /**
   * Returns the reply that shows a standby where the common prefix ends (P6). Returns null if this
   * node is not sequencing in the request's epoch.
   */
  PeerMessage.AlignReply answer(PeerMessage.AlignRequest request, long firstSequence) {
    if (!isSequencing() || request.epoch() != view.epoch()) {
      return null;
    }
    long prefixEpoch = epochs.floorEpoch(request.lastEpoch());
    return new PeerMessage.AlignReply(
        self.nodeId(),
        request.from(),
        request.epoch(),
        request.lastEpoch(),
        request.lastSequence(),
        prefixEpoch,
        epochs.endOf(prefixEpoch),
        firstSequence);
  }

  /**
   * Handles the primary's alignment reply (P6). Returns the sequence after which the journal must
   * be truncated.
   */
  long onAlignReply(PeerMessage.AlignReply reply) {
    boolean isCurrent =
        isFollowing() && reply.fromId() == view.primaryId() && reply.epoch() == view.epoch();
    return isCurrent ? alignment.onReply(reply) : epochs.lastSequence();
  }

  /** Notes that the node starts from a local snapshot. All records in a snapshot are committed. */
  void onStart(long sequence) {
    committed = Math.max(committed, sequence);
  }

  /**
   * Notes that a snapshot has replaced the journal. This is allowed only outside the view, where no
   * commit depends on this node's records.
   */
  void onReset(long sequence) {
    if (!isOutside()) {
      throw new IllegalStateException("invariant: a snapshot must not replace a member's journal");
    }
    tail.moveTo(epochs.lastEpoch(), sequence);
    alignment.startCatchUp();
    committed = Math.max(committed, sequence);
  }

  /**
   * Returns whether to accept a record from the live stream, which carries only the current epoch.
   *
   * @param previousEpoch the previous epoch that an EpochStart record names, or -1 for any other
   *     record.
   */
  boolean judge(long epoch, long sequence, long previousEpoch) {
    return isFollowing()
        && epoch == view.epoch()
        && alignment.onLive(epoch, sequence, previousEpoch);
  }

  /** Like {@link #judge}, for a catch-up record that the primary of {@code viewEpoch} has sent. */
  boolean judgeCatchUp(long viewEpoch, long epoch, long sequence, long previousEpoch) {
    boolean isCurrent = isFollowing() && viewEpoch == view.epoch() && epoch <= viewEpoch;
    return isCurrent && alignment.onCatchUp(epoch, sequence, previousEpoch);
  }

  /** Notes that a record was published to the ring. The next record must follow it. */
  void onTaken(long epoch, long sequence) {
    tail.moveTo(epoch, sequence);
  }

  /** Updates the commit position after accepted records were appended to the journal. */
  public void onJournaled() {
    updateCommitted();
  }

  /** Handles a journaled Admit record, which was sequenced under the given view version (P8 b). */
  void onAdmitJournaled(
      int newcomerId, long newcomerIncarnation, long version, long recordSequence) {
    // A replay passes every old Admit record, and only the next view would remove them again.
    if (version >= view.version()) {
      admission.onAdmit(newcomerId, newcomerIncarnation, version, recordSequence);
    }
  }

  /** Handles a journaled record that cancels an Admit record. */
  void onCancelAdmitJournaled(int newcomerId, long newcomerIncarnation) {
    admission.onCancel(newcomerId, newcomerIncarnation);
    newcomers.onCancelJournaled();
  }

  /** Handles a truncation of the journal after the given sequence. */
  void onJournalTruncated(long lastSequence) {
    tail.moveTo(epochs.lastEpoch(), lastSequence);
    admission.onJournalTruncated(lastSequence);
  }

  /** Returns the primary's next action for a joining replica. */
  ReplicaAdmission.Step nextForNewcomer(long nowNs) {
    return newcomers.next(view, epochs.lastSequence(), watchdogSilentNs(nowNs), nowNs);
  }

  ReplicaAdmission newcomers() {
    return newcomers;
  }

  /** Returns the state of this standby's alignment with the primary. */
  StandbyAlignment alignment() {
    return alignment;
  }

  /**
   * Advances the commit position.
   *
   * <p>A member's append position counts only once its journal has the EpochStart record of the
   * current view (P6). This applies to the primary, too. Without that record, its journal could not
   * be distinguished from a journal of another epoch.
   *
   * <p>The exception is a primary after a cold start (P9). It may commit the records that it found,
   * because all other members are known to have fewer. It must do so, because its journal may be
   * longer than the ring and could not be replayed otherwise.
   */
  private void updateCommitted() {
    long held = epochs.lastSequence();
    long known = committed;
    if (isAligned() ? isMember() : isColdStart) {
      known = commitRule.committed(view, held);
    }
    if (isPrefix()) {
      known = Math.max(known, Math.min(announced, held));
    }
    committed = Math.max(committed, known);
  }

  /**
   * Returns the highest sequence that this node knows to be committed (P5). The value never
   * decreases.
   */
  public long committed() {
    return committed;
  }

  @Override
  public Member self() {
    return self;
  }

  /**
   * Returns this process's incarnation, or 0 until it is registered. An unregistered process takes
   * no part in the cluster.
   */
  public long incarnation() {
    return self.incarnation();
  }

  @Override
  public View view() {
    return view;
  }

  /** Returns this node's role in the installed view. */
  public NodeRole role() {
    return role;
  }

  /** Returns what is known about the other nodes. */
  public PeerTable peers() {
    return peers;
  }

  private boolean isMember() {
    return role == NodeRole.PRIMARY || role == NodeRole.HOT;
  }

  @Override
  public boolean isOutside() {
    return role == NodeRole.CATCHING_UP || (role == NodeRole.OBSERVER && view.version() > 0);
  }

  /** Returns whether this node replicates records from a primary. */
  public boolean isFollowing() {
    return (role == NodeRole.HOT || isOutside()) && view.primaryId() != self.nodeId();
  }

  /**
   * Returns whether the journal has the EpochStart record of the view's epoch, which makes its
   * append position valid (P6). An observer is never aligned, and sends no acks (P12).
   */
  public boolean isAligned() {
    return role != NodeRole.OBSERVER && view.epoch() > 0 && epochs.lastEpoch() == view.epoch();
  }

  /** Returns whether this node's journal is known to be a prefix of the primary's. */
  boolean isPrefix() {
    return isFollowing() && alignment.isPrefix();
  }

  @Override
  public boolean isSequencing() {
    return role == NodeRole.PRIMARY && isAligned();
  }

  /**
   * Returns whether this node is a primary that must sequence its EpochStart record before anything
   * else.
   */
  boolean awaitsEpochStart() {
    return role == NodeRole.PRIMARY && !isAligned();
  }

  /**
   * Returns whether new records should be sent live. They should if there is another member, or a
   * joining replica that is nearly caught up.
   */
  boolean hasListener() {
    return isSequencing() && (view.members().size() > 1 || newcomers.isExpecting());
  }

  /** Returns whether an Admit record was sequenced and no newer view has arrived yet. */
  boolean isAdmitting() {
    return newcomers.isUnderWay() || admission.isBinding(view);
  }

  /**
   * Returns whether this node is a member or will be one soon, and should therefore open its client
   * channels.
   */
  boolean isNear() {
    return isMember() || (isFollowing() && alignment.isNear());
  }

  /**
   * Returns whether this node is a member that receives the watchdog's heartbeats. Any other node
   * announces itself periodically.
   */
  public boolean isWatchedMember(long nowNs) {
    return isMember() && watchdogSilentNs(nowNs) < watchdogSilenceNs;
  }

  /**
   * Returns the time since the watchdog's last message, or {@link Long#MAX_VALUE} if there was
   * none.
   */
  public long watchdogSilentNs(long nowNs) {
    return isWatchdogPresent ? Math.max(0, nowNs - watchdogSeenAtNs) : Long.MAX_VALUE;
  }
}
