package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.catchup.CatchUp;
import io.hotpair.engine.internal.link.LinkStream;
import io.hotpair.engine.internal.output.LateFeeds;
import io.hotpair.engine.internal.output.LinkHolds;
import io.hotpair.engine.internal.output.OutputLog;
import io.hotpair.engine.internal.output.OutputSender;
import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.internal.snapshot.SnapshotHeader;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.internal.snapshot.StateSnapshot;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.Journal;
import io.hotpair.journal.RecordFlyweight;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;

/**
 * One replica without its network. Messages come in through the methods that begin with "on", and
 * go out through {@link PeerOutput}. Production and the simulator run this same class.
 *
 * <p>{@link #onDuty} is the duty cycle. {@link NodeParts} builds the pipeline, {@link ViewChange}
 * installs views, {@link Admitter} adds a joining replica, and {@link JournalAligner} and {@link
 * SnapshotInstaller} bring this replica up to date.
 *
 * <p>The sequencing thread calls everything except {@link #apply}, which the apply thread calls.
 * The two may be the same thread.
 */
public final class Node implements AutoCloseable {
  private static final long TICK_INTERVAL_NS = 50_000;
  private static final long EXPIRY_INTERVAL_NS = 1_000_000_000;

  private final NodeParts parts;
  private final Journal journal;
  private final PeerOutput output;
  private final ReplicaProtocol protocol;
  private final SharedRole sharedRole;
  private final TurnLimit turn;
  private final IngressFeed ingress;
  private final ReplayFeed replay;
  private final JournalStage journalStage;
  private final ApplyStage applyStage;
  private final Egress egress;
  private final CatchUp catchUp;
  private final RolePublisher role;
  private final ViewChange views;
  private final Admitter admitter;
  private final JournalAligner aligner;
  private final SnapshotInstaller snapshots;
  private final RelayInbox relayInbox;
  private OutputSender outputs;
  private KeptRegister register;
  private ViewRelay viewRelay;
  private long nextTickNs;
  private long nextExpiryNs;
  private boolean isTimeKnown;
  private int sessions;

  /** The depot has the node's snapshots; {@link SnapshotDepot#NONE} if there are none. */
  public Node(
      NodeSettings settings,
      Journal journal,
      SnapshotDepot depot,
      ReplicatedService service,
      PeerOutput output,
      NodeEvents events,
      NodeClocks clocks) {
    parts = new NodeParts(settings, journal, depot, service, output, events, clocks);
    this.journal = journal;
    this.output = output;
    protocol = parts.protocol;
    sharedRole = parts.sharedRole;
    turn = parts.turn;
    ingress = parts.ingress;
    replay = parts.replay;
    journalStage = parts.journalStage;
    applyStage = parts.applyStage;
    egress = parts.egress;
    catchUp = parts.catchUp;
    role = new RolePublisher(parts);
    views = new ViewChange(parts, role);
    admitter = new Admitter(parts);
    aligner = new JournalAligner(parts);
    snapshots = new SnapshotInstaller(parts);
    relayInbox = new RelayInbox(parts);
  }

  /**
   * Has what the service says unasked kept in a log, and sent to those who follow: those that are
   * behind on a thread of their own. The log is null if the service says nothing. Before anything
   * else, as all that is said of how the node begins.
   */
  public void keepOutputs(Journal log, LateFeeds late, LinkHolds holds) {
    OutputLog kept = log == null ? null : new OutputLog(log);
    outputs =
        new OutputSender(
            replicated().outputStreams(),
            kept,
            output::openAnswers,
            late,
            holds,
            parts.settings.maxSessions());
    egress.outputs(outputs);
    if (kept != null) {
      catchUp.withOutputs(kept, log);
    }
  }

  /** Takes operations from another component, too; the source is such as {@code risk.orders}. */
  public void linkTo(String source, LinkStream stream) {
    parts.links.add(source, stream);
  }

  /** Only watches the others (P12), and answers who asks it. */
  public void observe() {
    protocol.observe();
  }

  /** Keeps what another watchdog needs to take over. */
  public void keep(KeptRegister kept) {
    register = kept;
    views.syncWith(kept);
    viewRelay = new ViewRelay(kept, output::passOn);
    protocol.newcomers().noteIn(kept);
    protocol.peers().letIn(kept::isHomeKnown);
  }

  /** What it keeps for another watchdog; null in a rehearsal. */
  public KeptRegister keptRegister() {
    return register;
  }

  /** Starts from a local snapshot. The journal has the records that follow it. */
  public void startFrom(StateSnapshot snapshot) {
    snapshots.startFrom(snapshot);
  }

  /** The watchdog has let this process in: it takes part from now on. */
  public void letIn(long incarnation) {
    protocol.letIn(incarnation);
    sharedRole.letIn(incarnation);
  }

  /**
   * One duty cycle: moves everything on as far as it goes in some hundred microseconds. Returns 0
   * if the caller may rest.
   */
  public int onDuty(long nowNs) {
    ingress.onTime(nowNs);
    parts.clock.onTime(nowNs);
    int work = views.onDuty(nowNs) + replayOwnJournal();
    turn.beginWork(sharedRole.isAnswering());
    work += journalStage.poll();
    if (!isTimeKnown || nowNs - nextTickNs >= 0) {
      nextTickNs = nowNs + TICK_INTERVAL_NS;
      onTick(nowNs);
      work += journalStage.poll();
    }
    turn.begin();
    work += parts.replicateStage.poll();
    if (isHolding()) {
      parts.acks.onDuty(nowNs);
    }
    turn.begin();
    work += parts.commitStage.poll();
    turn.begin();
    work += catchUp.poll(nowNs);
    role.publish();
    relayInbox.onDuty(nowNs);
    return work;
  }

  private void onTick(long nowNs) {
    views.startEpochIfDue();
    if (protocol.isSequencing()) {
      admitter.onTick(nowNs);
    } else if (protocol.isFollowing()) {
      aligner.onTick(nowNs);
    }
    parts.rules.onTick();
    ingress.relay().onTick(nowNs);
    snapshots.installReceived();
    if (!isTimeKnown || nowNs - nextExpiryNs >= 0) {
      nextExpiryNs = nowNs + EXPIRY_INTERVAL_NS;
      isTimeKnown = true;
      if (sharedRole.isIntakeStopped()) {
        ingress.onStandstill();
      } else {
        ingress.expireSessions();
      }
      sessions = parts.clientSequences.remoteSessions();
    }
  }

  private int replayOwnJournal() {
    boolean isReplayable = protocol.role() == NodeRole.PRIMARY || protocol.isPrefix();
    if (replay.isDone() || !isReplayable) {
      return 0;
    }
    boolean isStart = !replay.isCaughtUp();
    turn.beginWork(false);
    int count = replay.poll();
    if (isStart && replay.isCaughtUp()) {
      parts.events.onReplayed(journal.lastSequence());
    }
    return count;
  }

  /** One duty cycle of the apply thread. */
  public int apply() {
    int work = applyStage.poll();
    if (applyStage.isWhole()) {
      parts.links.tellPositions(replicated());
      relayInbox.report(replicated());
      work += egress.poll() + parts.timers.poll(applied(), applyStage.timestampNs());
    }
    return work;
  }

  /** Whether a view that the watchdog tells an incarnation of a node is news to this one. */
  public boolean isViewNews(int targetId, long targetIncarnation, long version, long nowNs) {
    return protocol.isNews(targetId, targetIncarnation, version, nowNs);
  }

  /** A view for which {@link #isViewNews} said true. */
  public void onView(View view) {
    views.onView(view);
  }

  /**
   * Another member passes on a view of the register that this node follows: no sign of its life.
   */
  public void onViewPassedOn(KeptView passed) {
    if (register.onPassedOn(passed)) {
      onView(passed.view());
    }
  }

  /** Publishes a record that cancels an Admit record. Returns false if the ring is full. */
  public boolean cancelAdmit(long version, Member newcomer) {
    return admitter.cancel(version, newcomer);
  }

  /** A node, in an incarnation, holds in an epoch what it says. */
  public void onAck(
      int fromId, long fromIncarnation, long epoch, long held, long committed, long nowNs) {
    if (NodeIds.isValid(fromId)) {
      protocol.onAck(fromId, fromIncarnation, epoch, held, committed, nowNs);
      catchUp.onAck(fromId, epoch, held);
    }
  }

  /** A node is alive; it does not say what it holds in the current epoch. */
  public void onHeard(int fromId, long fromIncarnation, long nowNs) {
    if (NodeIds.isValid(fromId)) {
      protocol.peers().onHeard(fromId, fromIncarnation, nowNs);
    }
  }

  /** What was heard of a node was a heartbeat, with the version of the view that it has adopted. */
  public void onBeat(int fromId, long fromIncarnation, long beat, long version, long nowNs) {
    protocol.peers().onBeat(fromId, fromIncarnation, beat, version);
    catchUp.onHeartbeat(fromId);
    if (viewRelay != null && !protocol.isOutside()) {
      viewRelay.onHeartbeat(fromId, fromIncarnation, version, nowNs);
    }
  }

  /**
   * A node's digest at a sequence. Returns where this node was found to differ from its primary, so
   * that it must not carry on; 0 if nowhere.
   */
  public long onDigest(int fromId, long sequence, long digest) {
    return parts.comparison.onDigest(fromId, sequence, digest);
  }

  /** Handles an infrequent control message from a peer. */
  public void on(PeerMessage message) {
    if (message instanceof PeerMessage.AlignRequest request) {
      aligner.onRequest(request);
    } else if (message instanceof PeerMessage.AlignReply reply) {
      aligner.onReply(reply);
    } else if (message instanceof PeerMessage.Ready ready) {
      views.handover().onReady(ready);
    } else if (message instanceof PeerMessage.Stopped stopped) {
      views.handover().onStopped(stopped);
    } else {
      catchUp.on(message);
    }
  }

  /** A piece of the primary's snapshot, for this node. */
  public void onSnapshotPiece(long epoch, SnapshotPiece piece) {
    catchUp.onSnapshotPiece(epoch, piece);
  }

  /** A record of the live stream; false if there is no room now, and it is to be given again. */
  public boolean onLiveRecord(DirectBuffer buffer, int offset, int length) {
    return !replay.isDone() || (isTaking() && parts.records.onLive(buffer, offset, length));
  }

  /** What was taken in comes into the journal first: what the others say may rest on that. */
  private boolean isTaking() {
    return !journalStage.isBehind();
  }

  /** A record out of the primary's journal, or of its output log; false as above. */
  public boolean onCatchUpRecord(long epoch, DirectBuffer buffer, int offset, int length) {
    if (RecordFlyweight.isOutput(buffer, offset, length)) {
      return catchUp.onOutput(buffer, offset, length);
    }
    return !replay.isDone()
        || (isTaking() && parts.records.onCatchUp(epoch, buffer, offset, length));
  }

  /**
   * Polls clients, unless older ingress waits: they are given how many operations they may pass to
   * {@link #ingress} at most, and return how many there were.
   */
  public int pollIngress(IntUnaryOperator clients, int limit) {
    boolean isStopped = sharedRole.isIntakeStopped() && protocol.isSequencing();
    ingress.standStill(isStopped ? egress.standstill() : null);
    boolean isTaking = replay.isDone() && (isStopped || ingress.onDuty());
    boolean isLinked = sharedRole.isConnected() && parts.rules.areLinksCarried();
    return isTaking
        ? parts.links.poll(isLinked, parts.nanoClock.nanoTime()) + clients.applyAsInt(limit)
        : 0;
  }

  /** What clients send; only to be used within {@link #pollIngress}. */
  public IngressFeed ingress() {
    return ingress;
  }

  /** The hot standby's side of the client relay (L4). */
  public ClientRelay relay() {
    return ingress.relay();
  }

  /** The primary's side of the client relay. */
  public RelayInbox relayInbox() {
    return relayInbox;
  }

  /**
   * A client has all answers up to one, and had the last of them from a node first; only to be
   * called within {@link #pollIngress}.
   */
  public void onAnswered(long sessionId, long clientSequence, int byNodeId) {
    ingress.noteAlive(sessionId);
    egress.onAnswered(sessionId, clientSequence, byNodeId == parts.nodeId);
  }

  /**
   * A way in for a client in this process, whose session id is a negative number that no other
   * client has. The apply thread calls it back; the duty thread, which may wait for datagrams, is
   * woken for it.
   */
  public InProcessIngress inProcessIngress(
      long sessionId, InProcessAnswers answers, Runnable wake) {
    return new RingIngress(parts.ring, sharedRole, parts.inProcess, sessionId, answers, wake);
  }

  /** Like {@link #inProcessIngress}, for a session with a durable name. */
  public NamedIngress namedIngress(
      long sessionId, SessionName name, InProcessAnswers answers, Runnable wake) {
    return new RingIngress(parts.ring, sharedRole, parts.inProcess, sessionId, answers, wake)
        .named(name, parts.settings.terms().sessionWindow(), answers);
  }

  /** Whether an in-process operation still waits for its callback. Any thread. */
  public boolean hasInProcessPending() {
    return parts.inProcess.hasPending();
  }

  /** Gives each pending in-process operation its last callback, once no thread runs this node. */
  public void endInProcess() {
    sharedRole.stop();
    parts.inProcess.end(parts.ring);
  }

  /** Where this node is on its way. */
  public NodeState state() {
    return NodeState.of(protocol, replay.isDone());
  }

  /** Whether what the journal holds counts as held in the view's epoch (P6). */
  public boolean isHolding() {
    return replay.isDone() && protocol.isAligned();
  }

  /**
   * Whether anybody waits for what other nodes say by control messages. In a pair that is level
   * nobody does: a record that arrives is committed, and the hot node answers it. The primary hears
   * a moment later that it may apply it, too, unless a client in its process waits for that.
   */
  public boolean isAwaitingPeers() {
    boolean isLevelPair = isHolding() && protocol.view().members().size() == 2;
    return !isLevelPair || views.handover().isWaiting() || parts.inProcess.isAnyLive();
  }

  /**
   * Whether all there is to do comes with a message: everything is applied, nobody is being
   * admitted, and the service has set no timer.
   */
  public boolean isIdle() {
    return sharedRole.isAnswering()
        && isHolding()
        && applied() == journal.lastSequence()
        && !protocol.isAdmitting()
        && !views.handover().isWaiting()
        && replicated().timers().size() == 0;
  }

  /** The rules that this node goes by, to be looked at. */
  public ReplicaProtocol protocol() {
    return protocol;
  }

  /** How many clients have a session, counted each second. */
  public int sessions() {
    return sessions;
  }

  /** The rules by which what is in the journal is applied. */
  public RuleVersions rulesInForce() {
    return parts.rules.inForce();
  }

  /** The highest versions of rules that this node can apply. */
  public RuleVersions applicable() {
    return parts.applicable;
  }

  /** This node's role, for any thread. */
  public SharedRole sharedRole() {
    return sharedRole;
  }

  /** Digests of the replicated state. Any thread. */
  public DigestLog digests() {
    return parts.digests;
  }

  /** What the service says unasked, on its way out; null before {@link #keepOutputs}. */
  public OutputSender outputs() {
    return outputs;
  }

  /** Sequence of the last record that was applied. Any thread. */
  public long applied() {
    return applyStage.applied();
  }

  /** The first record that a joining replica still needs, or {@link Long#MAX_VALUE}. Any thread. */
  public long heldFrom() {
    return catchUp.heldFrom();
  }

  /** The replicated state. Apply thread only. */
  public ReplicatedState replicated() {
    return applyStage.state();
  }

  /** What a snapshot of the state says of itself. Once no thread touches this any more. */
  public SnapshotHeader snapshotHeader(String cluster) {
    return applyStage.header(cluster, journal.epochs());
  }

  /** Closes cursors and channels to clients; the journal is closed by whoever opened it. */
  @Override
  public void close() {
    replay.close();
    catchUp.close();
    egress.closeAll();
    if (register != null) {
      register.close();
    }
  }
}
