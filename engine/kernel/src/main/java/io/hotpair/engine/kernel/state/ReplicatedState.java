package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Generations;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.SessionOpenedDecoder;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Everything that committed records change: the service, its sessions, cached answers and timers.
 * Applying the same records in the same order produces the same state, answers and digest. That
 * holds on a live node, in a replay and in a drill's reference run. Not thread-safe.
 */
public final class ReplicatedState implements ServiceContext {
  /** The highest version of Hotpair's rules that this build can apply. */
  public static final int RULES = 12;

  private final ServiceCalls calls;
  private final AnswerOutput output;
  private final int window;
  private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
  private final TimerTable timers = new TimerTable();
  private final OutputDigest digest = new OutputDigest();

  /** Is kept without outputs too, because a later build may add some. */
  private final LossEpoch lossEpoch = new LossEpoch();

  private final ClosedSessions closed;
  private final Capacities capacities;
  private final HostFailure hostFailure = new HostFailure();
  private final SessionNames names;
  private final ServiceSessions senders;
  private final OperationChecksums.Calculator checksum = new OperationChecksums.Calculator();
  private final BlockPool cacheMemory = new BlockPool();
  private final ReplyBudget replies;
  private final SessionOpenedDecoder sessionOpened = new SessionOpenedDecoder();

  /** Null only between two instances, or if the factory has failed there. */
  private ReplicatedService service;

  /** The service version under which this instance runs. */
  private int instanceVersion;

  private boolean isUsed;
  private boolean hasDeclaredOutputs;
  private boolean areBuffersClean;
  private OutputStreams outputs;
  private volatile RuleVersions rules = RuleVersions.FIRST;
  private long ignored;
  private long timestampNs;

  /** The session of the last operation, or null. The next operation is usually its, too. */
  private Session lastSender;

  /**
   * Creates an empty state and starts the service.
   *
   * @param window the window of the sessions whose records state none. It must be a power of two,
   *     and the same on all nodes.
   */
  public ReplicatedState(ReplicatedService service, AnswerOutput output, int window) {
    this(service, output, window, Capacities.PRODUCTION);
  }

  /** The capacities must be the same on all nodes, too. */
  public ReplicatedState(
      ReplicatedService service, AnswerOutput output, int window, Capacities capacities) {
    this.capacities = capacities;
    closed = new ClosedSessions(capacities.get(Capacity.CLOSED_SESSIONS));
    calls = new ServiceCalls(service, hostFailure);
    this.output = output;
    this.window = window;
    names = new SessionNames(output, capacities.get(Capacity.SESSION_NAMES));
    senders = new ServiceSessions(sessions, calls, output);
    replies = new ReplyBudget(sessions.values(), names, capacities);
    start(service);
  }

  private void start(ReplicatedService instance) {
    service = instance;
    calls.service(instance);
    instanceVersion = RuleVersions.FIRST.service();
    isUsed = false;
    hasDeclaredOutputs = false;
    instance.onStart(this);
    if (outputs != null) {
      outputs.buffer().keepAsTemplate();
    }
  }

  /**
   * Starts a new instance in the place of the current one (S8). The state is then unusable until
   * {@link #readSnapshot} has returned.
   *
   * @param successor runs while this state refers to no instance, so that the heap need not have
   *     room for both.
   */
  public void replaceService(Supplier<ReplicatedService> successor) {
    service = null;
    calls.service(null);
    clear();
    if (outputs != null) {
      outputs.enable(false); // as for the first instance
      outputs.buffer().reset();
    }
    start(successor.get());
  }

  /**
   * Sets the listener for operations whose answer has an impossible length. It receives a phrase
   * that starts with "returns".
   */
  public void onInvalidLength(Consumer<String> listener) {
    calls.onInvalidLength(listener);
  }

  /** Reports the service's reads outside its input, as {@link ServiceInput#watch} does. */
  public void watchReads(Consumer<String> listener) {
    calls.watchReads(listener);
  }

  /** Sets the source of the memory for cached answers, which is the heap by default. */
  public void cacheAnswersIn(IntFunction<UnsafeBuffer> allocator) {
    cacheMemory.allocateWith(allocator);
  }

  /** Returns how many blocks of that memory neither a session nor a name has, which must be 0. */
  public int leakedBlocks() {
    Stream<Session> owners = Stream.concat(sessions.values().stream(), nameHolders().stream());
    return cacheMemory.usedBlocks() - owners.distinct().mapToInt(Session::blocks).sum();
  }

  /** Sets the source of the calls that {@link #apply} skips. It is asked before each call. */
  public void skipping(Supplier<SkipTable> source) {
    calls.skipping(source);
  }

  /**
   * Applies the next record. The {@code record} argument supplies its payload, sequence and
   * timestamp.
   */
  public void apply(RecordKind kind, long epoch, Operation record) {
    at(epoch, record.sequence(), record.timestampNs());
    switch (kind) {
      case OPERATION -> onOperation(record);
      case SESSION_OPEN -> {
        sessionOpened.wrap(
            record.buffer(),
            record.offset(),
            SessionOpenedDecoder.BLOCK_LENGTH,
            SessionOpenedDecoder.SCHEMA_VERSION);
        int streamId = sessionOpened.responseStreamId();
        String channel = sessionOpened.responseChannel();
        int stated = WindowField.ofOpening(record.buffer(), record.offset(), record.length());
        open(record.sessionId(), streamId, channel, stated, record.timestampNs());
      }
      case SESSION_CLOSE ->
          onSessionClose(
              record.sessionId(),
              record.timestampNs(),
              CloseRecord.decode(record.buffer(), record.offset(), record.length()));
      case SESSION_NAME -> onSessionName(record);
      case LINK_MOVE -> onLinkMove(record);
      case TIMER -> onTimer(RecordNumbers.timerId(record), record.timestampNs());
      case RULES -> onRulesRecord(epoch, record);
      case EPOCH_START ->
          reportLoss(
              epoch, LossField.of(record.buffer(), record.offset(), record.length()), record);
      case ADMIT, CANCEL_ADMIT, OUTPUT, QUERY, NULL_VAL -> {
        // These records do not affect the service.
      }
    }
  }

  /**
   * Sets the epoch, sequence and timestamp of the next record. Call this before the method that
   * applies the record.
   */
  public void at(long epoch, long sequence, long timestampNs) {
    isUsed = true;
    this.timestampNs = timestampNs;
    calls.at(epoch, sequence);
    if (outputs != null) {
      outputs.at(epoch, sequence, timestampNs);
      cleanOutputBuffer();
    }
  }

  private void cleanOutputBuffer() {
    if (outputs != null && areBuffersClean) {
      outputs.buffer().reset();
    }
  }

  /** Sets the time of the snapshot that {@link #readSnapshot} reads next. */
  public void restoringAt(long snapshotTimestampNs) {
    timestampNs = snapshotTimestampNs;
  }

  /** Applies an operation. A duplicate is not applied, and gets its original answer again. */
  public void onOperation(Operation operation) {
    Session session = toApply(operation);
    if (session != null) {
      int length = calls.onOperation(operation, areBuffersClean);
      boolean isSkip = calls.isOperationSkipped() && RulesFeature.SKIPS_ARE_ANSWERED.isIn(rules);
      onAnswered(session, operation, length, isSkip);
      senders.finishClosing(operation.timestampNs());
    }
  }

  /**
   * Records an empty answer for an operation without calling the service, as the releases did that
   * stored a skip only as a snapshot.
   */
  public void leaveOut(Operation operation) {
    Session session = toApply(operation);
    if (session != null) {
      onAnswered(session, operation, 0, false);
    }
  }

  /** Returns the operation's session, or null if the operation must not be applied. */
  private Session toApply(Operation operation) {
    if (lastSender == null || lastSender.id() != operation.sessionId()) {
      lastSender = sessions.get(operation.sessionId());
    }
    Session session = lastSender;
    if (session == null) {
      ignored++;
    } else if (isRejected(session, operation.clientSequence())) {
      ignored++;
      if (session.naming() == Session.Naming.ANONYMOUS && session.lastClientSequence() == 0) {
        session.loseName(Session.Naming.RELEASED); // as if it was applied, no name can follow
      }
      output.onRejected(session, operation.clientSequence());
      return null;
    } else if (operation.clientSequence() <= session.lastClientSequence()) {
      output.onRepeat(session, operation.clientSequence());
      return null;
    }
    return session;
  }

  /**
   * Returns whether an operation must be rejected, either because its session has ended or because
   * the operation would leave a gap in a named session. Without gaps, the last client sequence
   * alone shows which operations were applied (C2).
   */
  private static boolean isRejected(Session session, long clientSequence) {
    return session.isClosedByService()
        || (session.naming() == Session.Naming.NAMED
            ? clientSequence > session.lastClientSequence() + 1
            : session.hasLostName());
  }

  /**
   * Completes an operation. If the length is negative, the operation has no answer. The service has
   * returned normally, so its state is intact, and the node keeps serving.
   */
  private void onAnswered(Session session, Operation operation, int length, boolean isSkip) {
    DirectBuffer bytes = calls.answer();
    long clientSequence = operation.clientSequence();
    long sequence = operation.sequence();
    assert clientSequence > session.lastClientSequence() : "an operation is applied once";
    assert !session.hasLostName() : "a fenced session changes nothing";
    if (session.cachesReplies()) {
      replies.put(
          session.replies(),
          clientSequence,
          sequence,
          bytes,
          isSkip ? ReplyCache.SKIP : Math.max(length, ReplyCache.INVALID));
    }
    digest.add(sequence, bytes, length);
    if (session.checksums() != null && RulesFeature.SENDERS_ARE_KNOWN.isIn(rules)) {
      long ofOperation = checksum.of(operation.buffer(), operation.offset(), operation.length());
      session.checksums().add(clientSequence, ofOperation);
    }
    if (session.naming() == Session.Naming.NAMED && RulesFeature.NAMES_KEEP_TIME.isIn(rules)) {
      session.times().onApplied(clientSequence, operation.timestampNs(), session.window());
    }
    session.onApplied(clientSequence);
    if (session.isLink()) {
      session.linkEpoch(LinkSession.epochOf(operation));
    }
    if (isSkip || length < 0) {
      output.onNoAnswer(session, clientSequence, sequence, isSkip);
    } else {
      output.onAnswer(session, clientSequence, sequence, bytes, length);
    }
  }

  /**
   * Passes a query to the service, which writes its answer to {@code to}, and returns the answer's
   * length. A length above the maximum may exceed the buffer.
   *
   * @throws IllegalStateException if the service returns a negative length.
   */
  public int onQuery(long sessionId, DirectBuffer query, int offset, int length, ServiceBuffer to) {
    return calls.onQuery(sessionId, query, offset, length, to);
  }

  /**
   * Returns the sequence of the record on which the service threw, or 0 if there is none. A failure
   * of this node's disk or memory does not count. After an exception, the state may be
   * inconsistent.
   */
  public long failedAt() {
    return calls.failedAt();
  }

  /** Describes the session, timer or loss whose callback threw at {@link #failedAt}. */
  public String failedSender() {
    return calls.failedSender(senders);
  }

  /** Returns the name of the callback that threw at {@link #failedAt}. */
  public String failedCallback() {
    return calls.failedCallback();
  }

  /** Returns the number of the call that threw at {@link #failedAt}, for a {@link SkipTable}. */
  public int failedCall() {
    return calls.lastCall();
  }

  /**
   * Returns whether the service's state may be inconsistent, because a callback that can change the
   * state has not returned normally.
   */
  public boolean isInDoubt() {
    return calls.isInDoubt();
  }

  /** Opens a session. An existing session is left unchanged. */
  public void onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, long timestampNs) {
    open(sessionId, responseStreamId, responseChannel, WindowField.ABSENT, timestampNs);
  }

  private void open(long sessionId, int streamId, String channel, int stated, long timestampNs) {
    Session session = sessions.get(sessionId);
    if (session == null) {
      int own = stated == WindowField.ABSENT ? window : stated;
      session = new Session(sessionId, streamId, channel, own, cacheMemory);
      sessions.put(sessionId, session);
      replies.onCachesChanged();
      calls.onSessionOpen(sessionId, timestampNs);
    }
    output.onOpened(session);
    senders.finishClosing(timestampNs);
  }

  private void onSessionName(Operation record) {
    Session session = sessions.get(record.sessionId());
    NameRequest request = NameRequest.decode(record.buffer(), record.offset(), record.length());
    if (session == null || request == null) {
      return;
    }
    if (session.isLink()) {
      session.bindLink(request.holderId());
    } else {
      // A request counts even if the service has closed its session. The names then follow from the
      // journal alone, so that tools can find a sender without running the service.
      boolean wasClosed = session.isClosedByService();
      boolean wasAnonymous = session.naming() == Session.Naming.ANONYMOUS;
      long generation =
          RulesFeature.GENERATIONS_FOLLOW_TIME.isIn(rules)
              ? Generations.next(names.lastGeneration(), record.timestampNs())
              : record.sequence();
      NameReply reply = names.apply(session, request, generation);
      replies.onCachesChanged();
      // The reason is left out, because its wording may differ between builds.
      digest.add(record.sequence(), reply.result().value(), reply.lastApplied());
      if (wasClosed) {
        output.onClosedByService(session);
      } else if (wasAnonymous && session.naming() == Session.Naming.NAMED) {
        senders.onNamed(session, record.timestampNs());
      }
      if (!session.isClosedByService()) { // a client that is turned away must not see an open name
        output.onNameReply(session, record.sequence(), reply);
      }
      senders.finishClosing(record.timestampNs());
    }
  }

  public LossEpoch lossEpoch() {
    return lossEpoch;
  }

  private void reportLoss(long epoch, LossField loss, Operation record) {
    long lastKept = record.sequence() - 1;
    if (RulesFeature.LOSSES_ARE_REPORTED.isIn(rules)) {
      long before = lossEpoch.applied();
      lossEpoch.onRecord(epoch, loss.epoch());
      if (lossEpoch.applied() != before) {
        lossEpoch.previous(RulesFeature.LOSSES_HAVE_CAUSES.isIn(rules) ? before : 0);
        output.onLossEpoch(
            lossEpoch.applied(), lossEpoch.previous(), loss.isPresent() ? lastKept : 0);
      }
    }
    if (loss.firstReplaced() != 0) {
      lossEpoch.replaced(lossEpoch.replaced().with(loss.firstReplaced(), lastKept));
    }
    if (loss.isPresent()) {
      calls.onHistoryLoss(
          new HistoryLoss(loss.epoch(), lastKept, record.timestampNs(), loss.cause()));
      senders.finishClosing(record.timestampNs());
    }
  }

  private void onLinkMove(Operation record) {
    Session session = sessions.get(record.sessionId());
    if (session != null && session.isLink()) {
      session.moveLink(
          LinkMove.decode(RecordNumbers.linkPosition(record), record.buffer(), record.offset()));
    }
  }

  /** Closes a session at its client's request. */
  public void onSessionClose(long sessionId, long timestampNs) {
    onSessionClose(sessionId, timestampNs, CloseReason.CLIENT);
  }

  private void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    lastSender = null;
    Session session = sessions.remove(sessionId);
    if (session != null) {
      closed.add(sessionId);
      replies.onCachesChanged();
      senders.onClosed(session, timestampNs, reason);
      output.onClosed(session);
      session.onClosed();
      senders.finishClosing(timestampNs);
    }
  }

  private void onRulesRecord(long epoch, Operation record) {
    boolean wereSendersKnown = RulesFeature.SENDERS_ARE_KNOWN.isIn(rules);
    int stated = RecordNumbers.window(record);
    if (stated != WindowField.ABSENT && !RulesFeature.SESSIONS_KEEP_THEIR_WINDOW.isIn(rules)) {
      // The records of the sessions that are already open state no window.
      sessions.values().forEach(session -> session.window(stated));
      names.entries().forEach(entry -> entry.session().window(stated));
      replies.onCachesChanged();
    }
    onRules(RulesRecord.next(record.buffer(), record.offset()));
    if (!wereSendersKnown && RulesFeature.EARLIER_NAMES_ARE_REPORTED.isIn(rules)) {
      // Under the former rules, the buffer of a restored node differs from a running node's.
      senders.reportEarlierNames(record.timestampNs(), this::cleanOutputBuffer);
    }
    reportLoss(epoch, LossField.ofRules(record.sessionId(), record.clientSequence()), record);
  }

  /**
   * Switches to another rules version.
   *
   * @throws IllegalStateException if this build does not support that version.
   */
  public void onRules(RuleVersions next) {
    requireApplicable(next);
    if (RulesFeature.VERSIONS_START_ONCE.isIn(next)) {
      useRules(next);
      cleanOutputBuffer();
      startVersion(next.service(), ServiceCalls.VersionCall.ACTIVATION);
      senders.finishClosing(timestampNs);
    } else {
      startVersion(next.service(), ServiceCalls.VersionCall.EARLIER_RULES);
      useRules(next);
    }
    replies.trim();
  }

  /** The snapshot already has the timers and outputs that the version's activation has caused. */
  private void restoreRules(RuleVersions stored) {
    requireApplicable(stored);
    if (RulesFeature.VERSIONS_START_ONCE.isIn(stored)) {
      if (outputs != null) {
        outputs.enable(false);
      }
      startVersion(stored.service(), ServiceCalls.VersionCall.RESTORE);
    } else {
      startVersion(stored.service(), ServiceCalls.VersionCall.EARLIER_RULES);
    }
    useRules(stored);
  }

  private void startVersion(int version, ServiceCalls.VersionCall call) {
    if (version != instanceVersion) {
      calls.onRulesVersion(version, call);
      instanceVersion = version;
    }
  }

  private void requireApplicable(RuleVersions next) {
    RuleVersions applicable = new RuleVersions(RULES, service.rulesVersion());
    if (!applicable.covers(next)) {
      throw new IllegalStateException(
          "the next records need rules version "
              + next
              + ", but this build supports only up to "
              + applicable
              + "; run the newer build on this node");
    }
  }

  private void useRules(RuleVersions next) {
    rules = next;
    areBuffersClean = RulesFeature.BUFFERS_ARE_CLEAN.isIn(next);
    calls.reportSkips(RulesFeature.SKIPS_ARE_REPORTED.isIn(next));
    senders.enable(RulesFeature.SENDERS_ARE_KNOWN.isIn(next));
    names.keepFormerNames(RulesFeature.SENDERS_ARE_KNOWN.isIn(next));
    digest.onRules(next.hotpair());
    replies.enforce(RulesFeature.ANSWERS_HAVE_A_BUDGET.isIn(next));
    output.onRules(next.hotpair());
    updateOutputsEnabled();
  }

  private void updateOutputsEnabled() {
    if (outputs != null) {
      outputs.enable(RulesFeature.OUTPUTS_ARE_CARRIED.isIn(rules));
    }
  }

  /**
   * Fires a timer if it is still pending. Under rules version 1, a timer that was rescheduled while
   * its TIMER record was in flight fires at its old deadline.
   */
  public void onTimer(long correlationId, long timestampNs) {
    boolean isFiring =
        RulesFeature.TIMERS_KEEP_THEIR_TIME.isIn(rules)
            ? timers.fire(correlationId, timestampNs)
            : timers.cancel(correlationId);
    if (isFiring) {
      calls.onTimer(correlationId, timestampNs);
      senders.finishClosing(timestampNs);
    }
  }

  /**
   * Returns a digest of the state and of all answers so far. Two nodes that have applied the same
   * records have the same digest, provided that the service is deterministic. Does not allocate.
   */
  public long digest() {
    return digest.with(service == null ? 0 : service.digest());
  }

  /** Returns the digest that would result from skipping the next record. Changes nothing. */
  public long digestIfSkipped(long sequence) {
    OutputDigest next = new OutputDigest();
    next.onRules(rules.hotpair());
    next.restore(digest.value());
    next.add(sequence, calls.answer(), 0);
    return next.with(service.digest());
  }

  /**
   * Returns whether only its snapshots show the service's state, because it has no digest (S12).
   */
  public boolean lacksDigest() {
    return service.digest() == 0;
  }

  /** Returns whether the service has had a record or a snapshot. */
  public boolean isUsed() {
    return isUsed;
  }

  /** Writes only the service's frames. */
  public void writeServiceSnapshot(SnapshotOutput out) {
    service.writeSnapshot(out);
  }

  /**
   * Writes the entire state, including the service's state, as a series of frames. Equal states
   * produce equal bytes, provided that the service writes its own state deterministically.
   */
  public void writeSnapshot(SnapshotOutput out) {
    new StateSnapshotWriter(out, capacities.get(Capacity.SNAPSHOT_IDS_PER_FRAME))
        .write(sessions, names, timers, digest, closed, outputs, rules, lossEpoch);
    service.writeSnapshot(out);
  }

  /**
   * Replaces the entire state, including the service's state, with the frames that {@link
   * #writeSnapshot} wrote.
   *
   * @throws IllegalArgumentException if the frames are not a valid snapshot. The state is then
   *     unusable until another snapshot has been read.
   */
  public void readSnapshot(SnapshotInput snapshot) {
    isUsed = true;
    clear();
    StateSnapshotReader reader =
        new StateSnapshotReader(
            sessions, names, timers, digest, closed, outputs, window, cacheMemory);
    restoreRules(reader.read(snapshot));
    lossEpoch.restore(reader.lossEpoch());
    lossEpoch.previous(reader.previousLossEpoch());
    lossEpoch.replaced(reader.replaced());
    calls.readSnapshot(snapshot);
  }

  private void clear() {
    lastSender = null;
    sessions.clear();
    names.clear();
    cacheMemory.reset();
    replies.onCachesChanged();
    timers.clear();
    closed.clear();
    lossEpoch.restore(0);
    if (outputs != null) {
      outputs.clear();
    }
  }

  /** Returns a count that rises while the service reads a snapshot. Thread-safe. */
  public long restoredFrames() {
    return calls.restoredFrames();
  }

  /** Returns the service's name, which reveals a node or a snapshot of a different service. */
  public String serviceName() {
    return service.name();
  }

  /** Returns the session with the given id, or null if there is none. */
  public Session session(long sessionId) {
    return sessions.get(sessionId);
  }

  /**
   * Returns the generation of a session name, which changes each time the name is opened. Returns 0
   * if the name does not exist.
   */
  public long generationOf(String name) {
    return names.generationOf(name);
  }

  /** Returns each name's last holder, which may be closed. */
  public List<Session> nameHolders() {
    return names.entries().stream().map(SessionNames.Entry::session).toList();
  }

  /**
   * Returns a live view of all sessions. Replicated behavior must not depend on the iteration
   * order.
   */
  public Iterable<Session> sessions() {
    return sessions.values();
  }

  /** Returns the recently closed sessions of remote clients. */
  public ClosedSessions closedSessions() {
    return closed;
  }

  /** Returns the rules version in effect. Thread-safe. */
  public RuleVersions rules() {
    return rules;
  }

  /** Returns the pending timers. */
  public TimerTable timers() {
    return timers;
  }

  /**
   * Returns how many operations were ignored because their session was closed or fenced, or because
   * they would have left a gap in a named session.
   */
  public long ignored() {
    return ignored;
  }

  @Override
  public Outputs outputs(String... streams) {
    if (hasDeclaredOutputs) {
      throw new IllegalStateException("a service may declare its outputs only once, in onStart");
    }
    hasDeclaredOutputs = true;
    if (outputs == null) {
      outputs =
          new OutputStreams(
              output,
              digest,
              hostFailure,
              lossEpoch,
              capacities.get(Capacity.MARK_INTERVAL),
              streams);
      updateOutputsEnabled();
    } else if (!outputs.names().equals(List.of(streams))) {
      throw new IllegalStateException(
          "every instance of a service must declare the same streams: " + outputs.names());
    }
    return outputs;
  }

  /** Returns the service's output streams, or null if the service has declared no outputs. */
  public OutputStreams outputStreams() {
    return outputs;
  }

  @Override
  public String link(long sessionId) {
    Session session = LinkSession.isLink(sessionId) ? sessions.get(sessionId) : null;
    return session != null && session.isLink() ? session.responseChannel() : "";
  }

  @Override
  public String sessionName(long sessionId) {
    Session session = senders.find(sessionId);
    return session == null ? "" : session.name();
  }

  @Override
  public String clientKey(long sessionId) {
    Session session = senders.find(sessionId);
    return session == null ? "" : session.clientKey();
  }

  @Override
  public boolean closeSession(long sessionId) {
    return !calls.isRestoringVersion() && senders.close(sessionId);
  }

  @Override
  public void scheduleTimer(long correlationId, long deadlineNs) {
    if (calls.isRestoringVersion()) {
      return;
    }
    try {
      timers.schedule(correlationId, deadlineNs);
    } catch (RuntimeException | Error e) {
      hostFailure.record(e);
      throw e;
    }
  }

  @Override
  public boolean cancelTimer(long correlationId) {
    return !calls.isRestoringVersion() && timers.cancel(correlationId);
  }

  @Override
  public long timestampNs() {
    return timestampNs;
  }
}
