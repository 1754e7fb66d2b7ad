package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.catchup.CatchUp;
import io.hotpair.engine.internal.link.LinkFeeds;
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
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.query.QueryDesk;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.internal.snapshot.SnapshotHeader;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.internal.snapshot.StateSnapshot;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * One node, whole but for its network. What it hears goes in by the methods that begin with "on",
 * what it says goes out by {@link PeerOutput}; production and simulation run this same class.
 * {@link #onDuty} is its duty cycle, {@link #takeUp} how it takes its role in a view, {@link
 * #state} where it is.
 *
 * <p>The sequencing thread calls everything except {@link #apply}, which the apply thread calls;
 * the two may be one.
 */
public final class Node implements AutoCloseable {
  private static final long TICK_INTERVAL_NS = 50_000;
  private static final long EXPIRY_INTERVAL_NS = 1_000_000_000;

  /** Longer than a primary that is ready takes to begin. */
  private static final long PRESSING_NS = 500_000;

  private final int nodeId;
  private final PipelineSettings settings;
  private final Journal journal;
  private final SnapshotDepot depot;
  private final PeerOutput output;
  private final NodeEvents events;
  private final NanoClock nanoClock;
  private final RuleVersions applicable;
  private final SharedRole sharedRole = new SharedRole();
  private final ReplicaProtocol protocol;
  private final Handover handover = new Handover();
  private final TurnLimit turn;
  private final OperationRing ring;
  private final SlotPublisher publisher;
  private final ClientSequences clientSequences = new ClientSequences();
  private final InProcessClients inProcess = new InProcessClients();
  private final RulesInForce rules;
  private final ReplicatedClock clock;
  private final IngressFeed ingress;
  private final LinkFeeds links;
  private final RecordFeed records;
  private final ReplayFeed replay;
  private final JournalStage journalStage;
  private final ReplicateStage replicateStage;
  private final CommitStage commitStage;
  private final ApplyStage applyStage;
  private final TimerFeed timers;
  private final Egress egress;
  private final AckSender acks;
  private final DigestLog digests;
  private final DigestComparison comparison;
  private final CatchUp catchUp;
  private OutputSender outputs;
  private KeptRegister register;
  private ViewRelay relay;
  private long sequencingEpoch;
  private long firstSequenced;
  private boolean isFirstAnswered;
  private long takenUpNs;
  private long nextTickNs;
  private long nextExpiryNs;
  private boolean isTimeKnown;
  private int sessions;
  private NodeState told = NodeState.RECOVERING;

  /** The depot has the node's snapshots; {@link SnapshotDepot#NONE} if there are none. */
  public Node(
      NodeSettings settings,
      Journal journal,
      SnapshotDepot depot,
      ReplicatedService service,
      PeerOutput output,
      NodeEvents events,
      NodeClocks clocks) {
    nodeId = settings.nodeId();
    this.settings = settings.pipeline();
    Terms terms = this.settings.terms();
    PipelineSettings.Waits waits = this.settings.waits();
    this.journal = journal;
    this.depot = depot;
    this.output = output;
    this.events = events;
    nanoClock = clocks.monotonic();
    applicable = new RuleVersions(ReplicatedState.RULES, service.rulesVersion());
    StageObserver observer = events.stages();
    turn = new TurnLimit(nanoClock, waits.turnNs());
    ring = new OperationRing(this.settings.ringSize(), terms.operationMaxLength());
    publisher = new SlotPublisher(ring);
    protocol = new ReplicaProtocol(nodeId, journal.epochs(), settings.protocol());
    rules = new RulesInForce(nodeId, applicable, protocol, publisher, events);
    clock = new ReplicatedClock(clocks.wall(), nanoClock.nanoTime());
    ingress =
        new IngressFeed(
            ring,
            protocol,
            clientSequences,
            inProcess::isLive,
            sharedRole,
            this.settings,
            observer);
    links = new LinkFeeds(ingress, events::onLinkStopped, terms.operationMaxLength());
    records = new RecordFeed(ring, protocol, observer);
    replay = new ReplayFeed(ring, journal, turn);
    StageTools tools = new StageTools(ring, observer, turn);
    journalStage =
        new JournalStage(
            tools, journal, protocol, clientSequences, this.settings.durability(), clock, rules);
    replicateStage = new ReplicateStage(tools, protocol, output, nanoClock, waits.sendPatienceNs());
    commitStage = new CommitStage(tools, protocol, journal, clientSequences, rules);
    egress = new Egress(output::openAnswers, sharedRole, inProcess, this.settings, nanoClock);
    ReplicatedState state = new ReplicatedState(service, egress, terms.sessionWindow());
    egress.sessions(state.sessions());
    digests = new DigestLog(terms.digestInterval());
    comparison = new DigestComparison(digests, protocol, events);
    StageTools ofApplying =
        new StageTools(ring, observer, new TurnLimit(nanoClock, waits.turnNs()));
    WaitMeter meter = new WaitMeter(sharedRole, clocks.wall(), events.waits());
    QueryDesk queries = new QueryDesk(state, egress, events::onQueryFailed);
    applyStage =
        new ApplyStage(ofApplying, state, egress, queries, sharedRole, digests, meter, depot);
    timers = new TimerFeed(ring, state, sharedRole, clocks);
    acks =
        new AckSender(
            journal, protocol, output, observer, records::inProcessSequence, waits.ackHoldNs());
    catchUp =
        new CatchUp(
            journal, depot, protocol, output, turn::isOver, events::onUnreadableRecord, nanoClock);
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
            settings.maxSessions());
    egress.outputs(outputs);
    if (kept != null) {
      catchUp.withOutputs(kept, log);
    }
  }

  /** Takes operations from another component, too; the source is such as {@code risk.orders}. */
  public void linkTo(String source, LinkStream stream) {
    links.add(source, stream);
  }

  /** Only watches the others (P12), and answers who asks it. */
  public void observe() {
    protocol.observe();
  }

  /** Keeps what another watchdog needs to take over. */
  public void keep(KeptRegister kept) {
    register = kept;
    relay = new ViewRelay(kept, output::passOn);
    protocol.newcomers().noteIn(kept);
    protocol.peers().letIn(kept::isHomeKnown);
  }

  /** What it keeps for another watchdog; null in a rehearsal. */
  public KeptRegister keptRegister() {
    return register;
  }

  /** Begins with a snapshot that the journal continues. */
  public void startFrom(StateSnapshot snapshot) {
    long sequence = snapshot.header().sequence();
    applyStage.restore(snapshot);
    takeOver(snapshot);
    replay.startBehind(sequence);
    protocol.onStart(sequence);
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
    clock.onTime(nowNs);
    int work = takeUpWhatWaited(nowNs) + replayOwnJournal();
    turn.beginWork(sharedRole.isAnswering());
    work += journalStage.poll();
    if (!isTimeKnown || nowNs - nextTickNs >= 0) {
      nextTickNs = nowNs + TICK_INTERVAL_NS;
      onTick(nowNs);
      work += journalStage.poll();
    }
    turn.begin();
    work += replicateStage.poll();
    if (isHolding()) {
      acks.onDuty(nowNs);
    }
    turn.begin();
    work += commitStage.poll();
    turn.begin();
    work += catchUp.poll(nowNs);
    shareRole();
    return work;
  }

  private void onTick(long nowNs) {
    startEpoch();
    if (protocol.isSequencing()) {
      admit(nowNs);
    } else if (protocol.isFollowing()) {
      follow(nowNs);
    }
    rules.onTick();
    installSnapshot();
    if (!isTimeKnown || nowNs - nextExpiryNs >= 0) {
      nextExpiryNs = nowNs + EXPIRY_INTERVAL_NS;
      isTimeKnown = true;
      if (sharedRole.isIntakeStopped()) {
        ingress.onStandstill();
      } else {
        ingress.expireSessions();
      }
      sessions = clientSequences.remoteSessions();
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
      events.onReplayed(journal.lastSequence());
    }
    return count;
  }

  /** One duty cycle of the apply thread. */
  public int apply() {
    int work = applyStage.poll();
    if (applyStage.isWhole()) {
      links.tellPositions(replicated());
      work += egress.poll() + timers.poll(applied(), applyStage.timestampNs());
    }
    return work;
  }

  /** Whether a view that the watchdog tells an incarnation of a node is news to this one. */
  public boolean isViewNews(int targetId, long targetIncarnation, long version, long nowNs) {
    return protocol.isNews(targetId, targetIncarnation, version, nowNs);
  }

  /** A view for which {@link #isViewNews} said true. */
  public void onView(View view) {
    View present = protocol.view();
    if (!handover.isToWait(view, present, protocol.self(), nanoClock.nanoTime())) {
      takeUp(view);
    } else if (view.primaryId() == nodeId) {
      output.send(new PeerMessage.Ready(nodeId, present.primaryId(), view.epoch()));
      output.flush();
    }
  }

  /**
   * Another member passes on a view of the register that this node follows: no sign of its life.
   */
  public void onViewPassedOn(KeptView passed) {
    if (register.onPassedOn(passed)) {
      onView(passed.view());
    }
  }

  /** Takes up a view that waited for long enough; not 0 while a new primary is about to begin. */
  private int takeUpWhatWaited(long nowNs) {
    View moved = handover.due(journal.lastSequence(), nowNs);
    if (moved != null) {
      takeUp(moved);
    }
    return !protocol.isAligned() && nowNs - takenUpNs < PRESSING_NS ? 1 : 0;
  }

  /**
   * Takes this node's role in a view, in this order: what has arrived goes into the journal, what
   * was sequenced to the others; then the view is adopted; then a new primary begins.
   */
  private void takeUp(View view) {
    boolean isMovedAway = protocol.isSequencing() && view.primaryId() != nodeId;
    boolean isPromotion = protocol.isFollowing() && view.primaryId() == nodeId;
    boolean isSameEpoch = protocol.isSequencing() && view.epoch() == protocol.view().epoch();
    if (isPromotion) {
      journalStage.pollAll(); // else it takes nothing in
      output.drainRecords();
    }
    if (!isSameEpoch) { // else what waits gets its place as it would have without this view
      journalStage.pollAll();
    }
    if (settings.durability().isForceDue(view, view.primaryId() == nodeId)) {
      journal.force();
      if (register != null) {
        register.force();
      }
    }
    if (isMovedAway) {
      replicateStage.pollAll();
      long last = journal.epochs().lastSequence();
      output.send(new PeerMessage.Stopped(nodeId, view.primaryId(), view.epoch(), last));
      output.flush();
    }
    protocol.adopt(view);
    startEpoch();
    takenUpNs = nanoClock.nanoTime();
    if (!isSameEpoch) {
      journalStage.pollAll();
    }
    if (isPromotion) {
      // In one datagram, before all else that a new primary has to do: clients wait for it.
      if (replay.isDone() && !sharedRole.isIntakeStopped()) {
        ingress.onDuty();
      }
      journalStage.pollAll();
      replicateStage.pollAll();
      output.flush();
    }
    sharedRole.view(view, nodeId);
    events.onView(view, protocol.role());
    shareRole();
  }

  /** A new primary's first record, in front of which nothing of its epoch may be sequenced (P3). */
  private void startEpoch() {
    if (protocol.isEpochStartDue()
        && replay.isDone()
        && publisher.epochStart(
            protocol.view(), journal.epochs().lastEpoch(), nodeId, protocol.incarnation())) {
      protocol.onEpochStarted();
      if (journal.lastSequence() == journal.epochs().size()) {
        // Nothing but the beginnings of epochs is there: it is a new pair.
        rules.begin(protocol.view());
      }
    }
  }

  /** The primary has a newcomer join (P8 b and c). */
  private void admit(long nowNs) {
    NewcomerAdmission newcomers = protocol.newcomers();
    switch (protocol.nextForNewcomer(nowNs)) {
      case NOTHING -> {
        // nobody is close, or is waited for
      }
      case ADMIT -> {
        Member newcomer = newcomers.newcomer();
        if (rules.isApplicableTo(newcomer.nodeId(), newcomer.incarnation())
            && publisher.admit(RecordKind.ADMIT, protocol.view().version(), newcomer)) {
          newcomers.onAdmitted(nowNs);
        }
      }
      case ASK ->
          output.send(
              new PeerMessage.AdmitRequest(
                  protocol.self(), protocol.view().version(), newcomers.newcomer()));
      case CANCEL -> {
        if (cancelAdmit(protocol.view().version(), newcomers.newcomer())) {
          newcomers.onCancelled();
        }
      }
    }
  }

  /** Has a record sequenced that takes an Admit back; false if there is no room. */
  public boolean cancelAdmit(long version, Member newcomer) {
    return publisher.admit(RecordKind.CANCEL_ADMIT, version, newcomer);
  }

  /** A follower asks its primary for what it needs next (P6, P8 a). */
  private void follow(long nowNs) {
    View view = protocol.view();
    FollowerAlignment alignment = protocol.alignment();
    switch (alignment.wanted(nowNs)) {
      case NOTHING -> {
        // all is here, or on its way
      }
      case PREFIX -> {
        long lastEpoch = journal.epochs().lastEpoch();
        long last = journal.epochs().lastSequence();
        output.send(
            new PeerMessage.AlignRequest(
                protocol.self(), view.primaryId(), view.epoch(), lastEpoch, last));
      }
      case SNAPSHOT -> catchUp.askForSnapshot(nowNs);
      case RECORDS -> alignment.onAsked(requestRecords(view, alignment.firstWanted()));
    }
  }

  /** Asks for as many as there is room for; returns the last one that was asked for. */
  private long requestRecords(View view, long from) {
    // Two requests may be under way at a time, and live records come beside them.
    long room = replay.isDone() ? Math.min(ring.freeForRecords(), settings.ringSize() / 4) : 0;
    long to = from + room - 1;
    if (room > 0) {
      output.send(
          new PeerMessage.CatchUpRequest(
              protocol.self(), view.primaryId(), view.epoch(), from, to));
    }
    return to;
  }

  /** Cuts the journal behind the last record that the primary's history shares (P6). */
  private void cut(long lastSequence) {
    long former = journal.lastSequence();
    replay.onCut(lastSequence, commitStage.cut(lastSequence));
    acks.onCut();
    events.onCut(lastSequence, former);
  }

  /**
   * Puts a snapshot that has come from the primary in the place of what this node has, if there is
   * one and it can be done now. A snapshot holds committed records only, so it is right under every
   * primary; and nobody's commits rest on what a node outside the view holds.
   */
  private void installSnapshot() {
    StateSnapshot snapshot = depot.received();
    if (snapshot == null) {
      return;
    }
    long sequence = snapshot.header().sequence();
    if (!protocol.isOutside() || sequence <= journal.lastSequence()) {
      if (protocol.role() != NodeRole.RECOVERING) {
        depot.onReceivedUsed();
      }
      return;
    }
    if (!catchUp.hasOutputsOf(snapshot)) {
      return;
    }
    journalStage.pollAll();
    long position = publisher.claimBehindAll();
    if (position == OperationRing.FULL) {
      return;
    }
    catchUp.forceOutputs();
    commitStage.drop();
    journal.resetTo(snapshot.header().epochs());
    protocol.onReset(sequence);
    takeOver(snapshot);
    replay.startBehind(sequence);
    applyStage.install(snapshot);
    publisher.snapshot(position, sequence);
    depot.onReceivedUsed();
    acks.onCut();
    events.onSnapshotInstalled(sequence);
  }

  private void takeOver(StateSnapshot snapshot) {
    clientSequences.clear();
    snapshot.forEachSession(clientSequences::restore);
    snapshot.forEachClosedSession(clientSequences::restoreClosed);
    rules.set(snapshot.rules());
    clock.onRecord(snapshot.header().timestampNs());
  }

  /** Keeps what other threads see up to date, and lets a new primary hear its clients. */
  private void shareRole() {
    long epoch = protocol.isSequencing() ? protocol.view().epoch() : 0;
    if (protocol.isOutside()) {
      sharedRole.heldByPrimary(protocol.alignment().heldByPrimary());
    }
    boolean isObserver = protocol.role() == NodeRole.OBSERVER;
    boolean isMember = protocol.role() == NodeRole.HOT || protocol.role() == NodeRole.PRIMARY;
    boolean isAnswering = replay.isCaughtUp() && (isObserver ? isObserving() : isMember);
    boolean isConnected = replay.isCaughtUp() && !isObserver && protocol.isNear();
    if (epoch != sequencingEpoch
        || protocol.role() != sharedRole.role()
        || isConnected != sharedRole.isConnected()
        || isAnswering != sharedRole.isAnswering()) {
      if (epoch != 0 && epoch != sequencingEpoch) {
        ingress.onPromoted();
        events.onSequencing(epoch, journal.epochs().lastSequence());
      }
      sequencingEpoch = epoch;
      firstSequenced = journal.epochs().lastSequence();
      isFirstAnswered = false;
      sharedRole.set(protocol.role(), epoch, isConnected, isAnswering);
    }
    if (!isFirstAnswered && epoch != 0 && applied() > firstSequenced) {
      isFirstAnswered = true;
      events.onAnswering(epoch);
    }
    NodeState now = state();
    if (now != told) {
      told = now;
      events.onState(now);
    }
  }

  /** While an observer finds its place behind another primary, it answers as before. */
  private boolean isObserving() {
    return protocol.isNear() || (sharedRole.isAnswering() && !protocol.isPrefix());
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
    if (relay != null && !protocol.isOutside()) {
      relay.onHeartbeat(fromId, fromIncarnation, version, nowNs);
    }
  }

  /**
   * A node's digest at a sequence. Returns where this node was found to differ from its primary, so
   * that it must not carry on; 0 if nowhere.
   */
  public long onDigest(int fromId, long sequence, long digest) {
    return comparison.onDigest(fromId, sequence, digest);
  }

  /**
   * A node says something to this one that is rare. What its journal is asked about is answered
   * behind everything that is in the ring.
   */
  public void on(PeerMessage message) {
    if (message instanceof PeerMessage.AlignRequest request) {
      if (!protocol.isSequencing()) { // else the records that it asks about are in the journal
        journalStage.pollAll();
      }
      PeerMessage answer = protocol.answer(request, catchUp.firstRecordFor(request));
      if (answer != null) {
        output.send(answer);
      }
    } else if (message instanceof PeerMessage.AlignReply reply) {
      journalStage.pollAll();
      long shared = protocol.onAlignReply(reply);
      if (shared < journal.epochs().lastSequence()) {
        cut(shared);
      }
    } else if (message instanceof PeerMessage.Ready ready) {
      handover.onReady(ready);
    } else if (message instanceof PeerMessage.Stopped stopped) {
      handover.onStopped(stopped);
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
    return !replay.isDone() || (isTaking() && records.onLive(buffer, offset, length));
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
    return !replay.isDone() || (isTaking() && records.onCatchUp(epoch, buffer, offset, length));
  }

  /**
   * Polls clients, unless older ingress waits: they are given how many operations they may pass to
   * {@link #ingress} at most, and return how many there were.
   */
  public int pollIngress(IntUnaryOperator clients, int limit) {
    boolean isStopped = sharedRole.isIntakeStopped() && protocol.isSequencing();
    ingress.standStill(isStopped ? egress.standstill() : null);
    boolean isTaking = replay.isDone() && (isStopped || ingress.onDuty());
    boolean isLinked = sharedRole.isConnected() && rules.areLinksCarried();
    return isTaking ? links.poll(isLinked, nanoClock.nanoTime()) + clients.applyAsInt(limit) : 0;
  }

  /** What clients send; only to be used within {@link #pollIngress}. */
  public IngressFeed ingress() {
    return ingress;
  }

  /**
   * A client has all answers up to one, and had the last of them from a node first; only to be
   * called within {@link #pollIngress}.
   */
  public void onAnswered(long sessionId, long clientSequence, int byNodeId) {
    ingress.onKeepAlive(sessionId);
    egress.onAnswered(sessionId, clientSequence, byNodeId == nodeId);
  }

  /**
   * A way in for a client in this process, whose session id is a negative number that no other
   * client has. The apply thread calls it back; the duty thread, which may wait for datagrams, is
   * woken for it.
   */
  public InProcessIngress inProcessIngress(
      long sessionId, InProcessAnswers answers, Runnable wake) {
    return new RingIngress(ring, sharedRole, inProcess, sessionId, answers, wake);
  }

  /** Whether an in-process operation still waits for its callback. Any thread. */
  public boolean hasInProcessPending() {
    return inProcess.hasPending();
  }

  /** Gives each pending in-process operation its last callback, once no thread runs this node. */
  public void endInProcess() {
    sharedRole.stop();
    inProcess.end(ring);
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
    return !isLevelPair || handover.isWaiting() || inProcess.isAnyLive();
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
        && !handover.isWaiting()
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
    return rules.inForce();
  }

  /** The highest versions of rules that this node can apply. */
  public RuleVersions applicable() {
    return applicable;
  }

  /** This node's role, for any thread. */
  public SharedRole sharedRole() {
    return sharedRole;
  }

  /** Digests of the replicated state. Any thread. */
  public DigestLog digests() {
    return digests;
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
