package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.AdoptedView;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.EpochTable;

/**
 * A replica's side of rules P2 to P8: which view it goes by, its role, what is committed, and what
 * is to be done next for that. It does nothing by itself: {@link Node} tells it what happens, and
 * does what it says. Sequencing thread.
 *
 * <p>{@link #judge} is asked for each record that arrives, {@link #onTaken} told of each that was
 * taken in, {@link #onJournaled} of each that is in the journal; all that was taken in is journaled
 * before anything else is said.
 */
public final class ReplicaProtocol implements AdoptedView {
  private final EpochTable epochs;
  private final long watchdogSilenceNs;
  private final HoldTable holds = new HoldTable();
  private final PeerTable peers = new PeerTable();
  private final Admission admission = new Admission();
  private final LogTail tail = new LogTail();
  private final CommitRule commitRule;
  private final FollowerAlignment alignment;
  private final NewcomerAdmission newcomers;
  private Member self;
  private View view = View.NONE;
  private NodeRole role = NodeRole.RECOVERING;
  private long announced;
  private long committed;
  private boolean isEpochStartDue;
  private boolean isStartedAnew;
  private boolean isWatchdogHeard;
  private long watchdogHeardAtNs;

  public ReplicaProtocol(int nodeId, EpochTable epochs, ProtocolSettings settings) {
    this.epochs = epochs;
    self = new Member(nodeId, 0);
    watchdogSilenceNs = settings.watchdogSilenceNs();
    commitRule = new CommitRule(nodeId, holds, admission);
    alignment = new FollowerAlignment(epochs, tail, settings);
    newcomers = new NewcomerAdmission(nodeId, holds, peers, admission, settings);
    tail.moveTo(epochs.lastEpoch(), epochs.lastSequence());
  }

  /** This process only watches (P12), whatever a view says. Before anything else. */
  void observe() {
    role = NodeRole.OBSERVER;
  }

  /**
   * The watchdog has let this process in; once more if another one decides now, to whom it is no
   * member.
   */
  public void letIn(long given) {
    if (given <= self.incarnation() || isMember()) {
      throw new IllegalStateException(
          "this process is already registered, as incarnation " + self.incarnation());
    }
    self = new Member(self.nodeId(), given);
  }

  /** Whether a view is news (P2): addressed to this incarnation, and of a higher version. */
  boolean isNews(int targetId, long targetIncarnation, long version, long nowNs) {
    if (targetId != self.nodeId() || targetIncarnation != self.incarnation()) {
      return false;
    }
    isWatchdogHeard = true;
    watchdogHeardAtNs = nowNs;
    return version > view.version();
  }

  /** The watchdog ends in order: another one need not wait for its silence. */
  public void onWatchdogEnd() {
    isWatchdogHeard = false;
  }

  /** Adopts a view that is news. Everything taken in so far must be in the journal. */
  public void adopt(View next) {
    if (next.version() <= view.version()) {
      throw new IllegalArgumentException("view " + next + " is not above " + view);
    }
    boolean isOtherHistory = next.epoch() != view.epoch() || role == NodeRole.RECOVERING;
    boolean wasMember = isMember();
    view = next;
    role = roleIn(next);
    isStartedAnew = role == NodeRole.PRIMARY && !wasMember;
    peers.onView(next);
    newcomers.startAnew();
    admission.onView(next);
    if (isOtherHistory) {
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

  /** Whether an EpochStart record is to be sequenced, which was not yet. */
  boolean isEpochStartDue() {
    return isEpochStartDue;
  }

  /** It has its place in the ring. */
  public void onEpochStarted() {
    isEpochStartDue = false;
  }

  /** A node says that it holds, aligned with an epoch, all records up to a sequence. */
  public void onAck(
      int fromId, long fromIncarnation, long epoch, long held, long itsCommitted, long nowNs) {
    if (!peers.onHeard(fromId, fromIncarnation, nowNs)) {
      return;
    }
    holds.onAck(fromId, fromIncarnation, epoch, held);
    if (epoch == view.epoch() && view.names(fromId, fromIncarnation)) {
      announced = Math.max(announced, itsCommitted);
      if (fromId == view.primaryId()) {
        alignment.onPrimaryHeld(held, nowNs);
      }
    }
    updateCommitted();
  }

  /** The answer to a follower that asks where its journal ends in this one (P6); null for none. */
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

  /** The primary's answer (P6): this journal is to be cut behind the record that is returned. */
  long onAlignReply(PeerMessage.AlignReply reply) {
    boolean isOfNow =
        isFollowing() && reply.fromId() == view.primaryId() && reply.epoch() == view.epoch();
    return isOfNow ? alignment.onReply(reply) : epochs.lastSequence();
  }

  /** The node starts from a snapshot that its journal continues, and which is committed. */
  void onStart(long sequence) {
    committed = Math.max(committed, sequence);
  }

  /**
   * A snapshot took the place of all records; the journal goes on behind it. Only on a node that is
   * not in the view, because nobody's commits rest on what that holds.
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
   * Whether a record of the live stream, which carries the present epoch only, is to be taken in.
   * An EpochStart names the epoch before it; in its place others have -1.
   */
  boolean judge(long epoch, long sequence, long previousEpoch) {
    return isFollowing()
        && epoch == view.epoch()
        && alignment.onLive(epoch, sequence, previousEpoch);
  }

  /** The same for a record that the primary sent out of its journal, in a view of an epoch. */
  boolean judgeCatchUp(long viewEpoch, long epoch, long sequence, long previousEpoch) {
    boolean isOfNow = isFollowing() && viewEpoch == view.epoch() && epoch <= viewEpoch;
    return isOfNow && alignment.onCatchUp(epoch, sequence, previousEpoch);
  }

  /** A record was taken into the ring; the next one must follow it. */
  void onTaken(long epoch, long sequence) {
    tail.moveTo(epoch, sequence);
  }

  /** Everything taken in is in the journal, so the commit position may have moved. */
  public void onJournaled() {
    updateCommitted();
  }

  /** An Admit record, sequenced in a version of the view, is in the journal (P8 b). */
  void onAdmitJournaled(
      int newcomerId, long newcomerIncarnation, long version, long recordSequence) {
    // A replay passes every old Admit record, and only the next view would remove them again.
    if (version >= view.version()) {
      admission.onAdmit(newcomerId, newcomerIncarnation, version, recordSequence);
    }
  }

  /** A record that takes an Admit back is in the journal. */
  void onCancelAdmitJournaled(int newcomerId, long newcomerIncarnation) {
    admission.onCancel(newcomerId, newcomerIncarnation);
    newcomers.onCancelJournaled();
  }

  /** The journal was cut behind a record. */
  void onCut(long lastSequence) {
    tail.moveTo(epochs.lastEpoch(), lastSequence);
    admission.onCut(lastSequence);
  }

  /** On the primary: what is to be done now for a newcomer. */
  NewcomerAdmission.Step nextForNewcomer(long nowNs) {
    return newcomers.next(view, epochs.lastSequence(), watchdogSilentNs(nowNs), nowNs);
  }

  NewcomerAdmission newcomers() {
    return newcomers;
  }

  /** On a follower: how its journal relates to the primary's, and what to ask that one for. */
  FollowerAlignment alignment() {
    return alignment;
  }

  /**
   * A member's hold counts behind the EpochStart record of its view (P6), the primary's own too:
   * what it committed before that would have no trace by which its journal is told from that of
   * another epoch. Only a primary that starts anew (P9) may commit what it found before it, because
   * all others were known to have less; it has to, so that its journal, which may be longer than
   * the ring, is applied.
   */
  private void updateCommitted() {
    long held = epochs.lastSequence();
    long known = committed;
    if (isAligned() ? isMember() : isStartedAnew) {
      known = commitRule.committed(view, held);
    }
    if (isPrefix()) {
      known = Math.max(known, Math.min(announced, held));
    }
    committed = Math.max(committed, known);
  }

  /** The highest sequence that this node knows to be committed (P5). It never falls. */
  public long committed() {
    return committed;
  }

  @Override
  public Member self() {
    return self;
  }

  /** The number of this process's start, 0 until it is let in: it takes part in nothing before. */
  public long incarnation() {
    return self.incarnation();
  }

  @Override
  public View view() {
    return view;
  }

  /** The role that follows from the view. */
  public NodeRole role() {
    return role;
  }

  /** The nodes that were heard. */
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

  /** Whether this node takes records from a primary. */
  public boolean isFollowing() {
    return (role == NodeRole.HOT || isOutside()) && view.primaryId() != self.nodeId();
  }

  /**
   * Whether the journal carries the EpochStart record of the view's epoch, so that its hold counts
   * (P6). That of an observer never does (P12): it is not even said.
   */
  public boolean isAligned() {
    return role != NodeRole.OBSERVER && view.epoch() > 0 && epochs.lastEpoch() == view.epoch();
  }

  /** Whether this node's journal is known to be a prefix of its primary's. */
  boolean isPrefix() {
    return isFollowing() && alignment.isPrefix();
  }

  @Override
  public boolean isSequencing() {
    return role == NodeRole.PRIMARY && isAligned();
  }

  /** Whether the EpochStart record is the only one that this node may sequence. */
  boolean awaitsEpochStart() {
    return role == NodeRole.PRIMARY && !isAligned();
  }

  /** Whether somebody is to be sent new records at once: members, or a newcomer that is close. */
  boolean hasListener() {
    return isSequencing() && (view.members().size() > 1 || newcomers.isExpecting());
  }

  /** Whether an Admit was sequenced that no view has answered yet. */
  boolean isAdmitting() {
    return newcomers.isUnderWay() || admission.isBinding(view);
  }

  /** Whether this node is a member, or will soon be: time to open what only members need. */
  boolean isNear() {
    return isMember() || (isFollowing() && alignment.isNear());
  }

  /**
   * Whether all is as it should be: a member that hears its watchdog. Whoever is not says now and
   * then who it is.
   */
  public boolean isWatchedMember(long nowNs) {
    return isMember() && watchdogSilentNs(nowNs) < watchdogSilenceNs;
  }

  /** For how long the watchdog was not heard; {@link Long#MAX_VALUE} if it never was. */
  public long watchdogSilentNs(long nowNs) {
    return isWatchdogHeard ? Math.max(0, nowNs - watchdogHeardAtNs) : Long.MAX_VALUE;
  }
}
