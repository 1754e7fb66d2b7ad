package io.hotpair.engine.internal.session;

import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.SessionOpenedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The service with its sessions, answers and timers: everything that committed records change.
 * Applying the same records in the same order gives the same state, the same answers and the same
 * digest, on a live node, in a replay and in the reference run of a drill. One thread.
 */
public final class ReplicatedState implements ServiceContext {
  /** The highest version of Hotpair's rules that this build can apply. */
  public static final int RULES = 6;

  /** From this version of the rules on, a session can have a durable name. */
  public static final int SESSIONS_HAVE_NAMES = 6;

  /** From this version of the rules on other components feed this one. */
  public static final int LINKS_ARE_CARRIED = 4;

  /** From this version of the rules on a question may have a place in the order of operations. */
  public static final int QUERIES_ARE_SEQUENCED = 5;

  /** From this version of the rules on a timer never fires before its time. */
  private static final int TIMERS_KEEP_THEIR_TIME = 2;

  /** From this version of the rules on a service may say something unasked. */
  private static final int OUTPUTS_ARE_CARRIED = 3;

  private static final int INITIAL_ANSWER_CAPACITY = 4096;

  private final ReplicatedService service;
  private final AnswerOutput output;
  private final int window;
  private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
  private final TimerTable timers = new TimerTable();
  private final OutputDigest digest = new OutputDigest();
  private final ClosedSessions closed = new ClosedSessions();
  private final SessionNames names;
  private final ExpandableDirectByteBuffer answer =
      new ExpandableDirectByteBuffer(INITIAL_ANSWER_CAPACITY);
  private final SessionOpenedDecoder sessionOpened = new SessionOpenedDecoder();
  private OutputStreams outputs;
  private RuleVersions rules = RuleVersions.FIRST;
  private long ignored;
  private long failedAt;

  /** Stays set if the service throws from a callback that may change its state. */
  private boolean isServiceRunning;

  /**
   * Creates an empty state and starts the service. The window, how many operations a client may
   * have unanswered, is a power of two, and the same on all nodes.
   */
  public ReplicatedState(ReplicatedService service, AnswerOutput output, int window) {
    this.service = service;
    this.output = output;
    this.window = window;
    names = new SessionNames(output, window);
    service.onStart(this);
  }

  /** Applies the next record, whose payload and place are those of the operation. */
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
        onSessionOpen(record.sessionId(), streamId, channel, record.timestampNs());
      }
      case SESSION_CLOSE -> onSessionClose(record.sessionId(), record.timestampNs());
      case SESSION_NAME -> onSessionName(record);
      case TIMER -> onTimer(record.clientSequence(), record.timestampNs());
      case RULES -> onRules(RulesRecord.next(record.buffer(), record.offset()));
      case EPOCH_START, ADMIT, CANCEL_ADMIT, OUTPUT, QUERY, NULL_VAL -> {
        // changes nothing of the service
      }
    }
  }

  /** The next record is applied; to be called before whatever it is applied by. */
  public void at(long epoch, long sequence, long timestampNs) {
    if (outputs != null) {
      outputs.at(epoch, sequence, timestampNs);
    }
  }

  /** Applies an operation; one that its session had applied before gets its first answer again. */
  public void onOperation(Operation operation) {
    Session session = toApply(operation);
    if (session != null) {
      onAnswered(session, operation, answerTo(operation));
    }
  }

  /**
   * Goes on behind an operation on which the service throws, with an empty answer. Every node does
   * the same, or they differ.
   */
  public void leaveOut(Operation operation) {
    Session session = toApply(operation);
    if (session != null) {
      onAnswered(session, operation, 0);
    }
  }

  /** The session of an operation that is to be applied; null if it is not. */
  private Session toApply(Operation operation) {
    Session session = sessions.get(operation.sessionId());
    if (session == null) {
      ignored++;
    } else if (isRejected(session, operation.clientSequence())) {
      ignored++;
      output.onRejected(session, operation.clientSequence());
      return null;
    } else if (operation.clientSequence() <= session.lastClientSequence()) {
      output.onRepeat(session, operation.clientSequence());
      return null;
    }
    return session;
  }

  /** One number must settle all operations of a name, so a named session has no gaps (C2). */
  private static boolean isRejected(Session session, long clientSequence) {
    return session.naming() == Session.Naming.NAMED
        ? clientSequence > session.lastClientSequence() + 1
        : session.hasLostName();
  }

  private int answerTo(Operation operation) {
    // Stays set whatever the service throws, an Error too.
    failedAt = operation.sequence();
    int length;
    try {
      length = service.onOperation(operation, answer);
    } catch (RuntimeException e) {
      length = service.onFailedOperation(operation, e, answer);
    }
    failedAt = 0;
    return length;
  }

  private void onAnswered(Session session, Operation operation, int length) {
    long clientSequence = operation.clientSequence();
    long sequence = operation.sequence();
    if (session.cachesReplies()) {
      session.replies().put(clientSequence, sequence, answer, length);
    }
    session.onApplied(clientSequence);
    if (session.isLink()) {
      session.linkEpoch(LinkSession.epochOf(operation));
    }
    digest.add(sequence, answer, length);
    output.onAnswer(session, clientSequence, sequence, answer, length);
  }

  /** Has the service answer a question that changes nothing, into a buffer from index 0. */
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer to) {
    return service.onQuery(query, offset, length, to);
  }

  /**
   * Sequence of the operation on which the service threw, so that this state is not to be trusted;
   * 0 if there is none.
   */
  public long failedAt() {
    return failedAt;
  }

  /** Whether a callback that may change the service's state has not returned normally. */
  public boolean isInDoubt() {
    return failedAt != 0 || isServiceRunning;
  }

  /** Begins a session; one that exists stays as it is. */
  public void onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, long timestampNs) {
    Session session = sessions.get(sessionId);
    if (session == null) {
      session = new Session(sessionId, responseStreamId, responseChannel, window);
      sessions.put(sessionId, session);
      isServiceRunning = true;
      service.onSessionOpen(sessionId, timestampNs);
      isServiceRunning = false;
    }
    output.onOpened(session);
  }

  private void onSessionName(Operation record) {
    Session session = sessions.get(record.sessionId());
    NameRequest request = NameRequest.decode(record.buffer(), record.offset(), record.length());
    if (session != null && request != null) {
      NameReply reply = names.apply(session, request, record.sequence());
      // Not the reason, whose wording may differ between builds.
      digest.add(record.sequence(), reply.result().value(), reply.lastApplied());
      output.onNameReply(session, reply);
    }
  }

  public void onSessionClose(long sessionId, long timestampNs) {
    Session session = sessions.remove(sessionId);
    if (session != null) {
      closed.add(sessionId);
      isServiceRunning = true;
      service.onSessionClose(sessionId, timestampNs);
      isServiceRunning = false;
      output.onClosed(session);
    }
  }

  /**
   * From here on other rules are in force.
   *
   * @throws IllegalStateException if this build cannot apply them.
   */
  public void onRules(RuleVersions next) {
    RuleVersions applicable = new RuleVersions(RULES, service.rulesVersion());
    if (!applicable.covers(next)) {
      throw new IllegalStateException(
          "the next records need rules version "
              + next
              + ", but this build supports only up to "
              + applicable
              + "; run the newer build on this node");
    }
    if (next.service() != rules.service()) {
      isServiceRunning = true;
      service.onRulesVersion(next.service());
      isServiceRunning = false;
    }
    rules = next;
    output.onRules(next.hotpair());
    carryOutputs();
  }

  private void carryOutputs() {
    if (outputs != null) {
      outputs.carry(rules.hotpair() >= OUTPUTS_ARE_CARRIED);
    }
  }

  /**
   * Fires a timer, if it is still pending. By the first rules one that was moved while its record
   * was under way fires at its old time.
   */
  public void onTimer(long correlationId, long timestampNs) {
    boolean isFiring =
        rules.hotpair() >= TIMERS_KEEP_THEIR_TIME
            ? timers.fire(correlationId, timestampNs)
            : timers.cancel(correlationId);
    if (isFiring) {
      isServiceRunning = true;
      service.onTimer(correlationId, timestampNs);
      isServiceRunning = false;
    }
  }

  /**
   * A digest of the state and of all answers so far: equal on two nodes that have applied the same
   * records deterministically. Does not allocate.
   */
  public long digest() {
    return digest.with(service.digest());
  }

  /**
   * Writes the whole state, the service's included, as a series of frames. Equal states give equal
   * bytes, if that holds for the service.
   */
  public void writeSnapshot(SnapshotOutput out) {
    new StateSnapshotWriter(out).write(sessions, names, timers, digest, closed, outputs, rules);
    service.writeSnapshot(out);
  }

  /**
   * Replaces the whole state, the service's included, by the frames that {@link #writeSnapshot}
   * wrote, in their order.
   *
   * @throws IllegalArgumentException if they are not such a snapshot, with the reason; the state is
   *     then not to be used before another snapshot was read.
   */
  public void readSnapshot(SnapshotInput input) {
    sessions.clear();
    names.clear();
    timers.clear();
    closed.clear();
    if (outputs != null) {
      outputs.clear();
    }
    StateSnapshotReader reader =
        new StateSnapshotReader(window, sessions, names, timers, digest, closed, outputs);
    onRules(reader.read(input));
    service.readSnapshot(input);
  }

  /** Name of the service, by which snapshots of another one are told apart. */
  public String serviceName() {
    return service.name();
  }

  /** A session by its id; null if there is none. */
  public Session session(long sessionId) {
    return sessions.get(sessionId);
  }

  /** The current generation of a session name; 0 if there is no such name. */
  public long generationOf(String name) {
    return names.generationOf(name);
  }

  /** All sessions: a live collection, in no order that may decide anything. */
  public Iterable<Session> sessions() {
    return sessions.values();
  }

  /** Sessions of remote clients that are remembered to be over. */
  public ClosedSessions closedSessions() {
    return closed;
  }

  /** The rules in force. */
  public RuleVersions rules() {
    return rules;
  }

  /** The pending timers. */
  public TimerTable timers() {
    return timers;
  }

  /** Operations that were ignored because their session was over, fenced or had a gap. */
  public long ignored() {
    return ignored;
  }

  @Override
  public Outputs outputs(String... streams) {
    if (outputs != null) {
      throw new IllegalStateException("a service may declare its outputs only once, in onStart");
    }
    outputs = new OutputStreams(output, digest, streams);
    carryOutputs();
    return outputs;
  }

  /** What the service says unasked; null if it never does. */
  public OutputStreams outputStreams() {
    return outputs;
  }

  @Override
  public String link(long sessionId) {
    Session session = sessions.get(sessionId);
    return session != null && session.isLink() ? session.responseChannel() : "";
  }

  @Override
  public void scheduleTimer(long correlationId, long deadlineNs) {
    timers.schedule(correlationId, deadlineNs);
  }

  @Override
  public boolean cancelTimer(long correlationId) {
    return timers.cancel(correlationId);
  }
}
