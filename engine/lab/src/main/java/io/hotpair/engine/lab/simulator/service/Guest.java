package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.flow.Query;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.engine.process.standalone.SenderSessions;
import io.hotpair.engine.process.standalone.ServiceRun;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A user's service in a state machine of its own, inside a simulated node's state. The service's
 * sessions, timers and version thus follow the production code, but cannot disturb the simulator's
 * clients or count against its size limits.
 */
final class Guest {
  /**
   * The node's timer, which stands for the service's earliest timer. The simulator's own service
   * never uses this id.
   */
  static final long TIMER_ID = Long.MAX_VALUE;

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final UserService supply;
  private final ReplicatedService service;
  private final StateWatch watch;
  private final QueryCheck queries;
  private final List<String> mistakes = new ArrayList<>();
  private final Effects effects = new Effects();
  private final long instance;
  private ServiceContext node;
  private ReplicatedState state;
  private SenderSessions sessions;
  private long applied;
  private long sequence;
  private long hash;
  private long nowNs;
  private boolean isRestored;

  /** What the service's time is ahead of the simulated time, if it continues a snapshot. */
  private long shiftNs;

  private record Timer(long id, long deadlineNs) {}

  Guest(UserService supply) {
    this.supply = supply;
    service = supply.create();
    instance = supply.instances().incrementAndGet();
    watch = new StateWatch(service);
    queries = new QueryCheck(supply);
  }

  void start(ServiceContext context) {
    node = context;
    ReplicatedService covered = supply.operations().coverage().watch(service);
    call("its start", () -> state = new ReplicatedState(covered, effects, 1));
    state.watchReads(mistakes::add);
    state.onInvalidLength(mistakes::add);
    sessions = new SenderSessions(state, this::apply);
    Optional<SnapshotFile> start = supply.operations().start();
    if (start.isPresent()) {
      call("its start", () -> start.get().restore(state));
      sequence = start.get().sequence();
      shiftNs = UNKNOWN;
    } else {
      followTimer(null);
    }
  }

  /** Applies the user's next operation at the time of a simulated operation. */
  void onOperation(Operation carrier) {
    Timer before = begin(carrier.timestampNs());
    SentOperation next = supply.operations().after(applied++);
    next.queries().forEach(query -> query(query, carrier.sessionId()));
    Session session = sessionOf(next.sender(), carrier.sessionId());
    SenderSessions.lockOutWarning(next.sender(), session).ifPresent(supply.operations()::warn);
    int length = next.bytes().length;
    effects.clear();
    apply(
        ServiceRun.OPERATION,
        RecordKind.OPERATION,
        new BytesOperation(carrier.possibleRepeat())
            .wrap(
                new UnsafeBuffer(Arrays.copyOf(next.bytes(), length + ServiceRun.TRAILER_LENGTH)),
                0,
                length)
            .by(session.id(), session.lastClientSequence() + 1));
    hash = Mix.of(hash, state.digest());
    followTimer(before);
  }

  /** Every instance opens the sender's session, but only some run the query, as in a cluster. */
  private void query(Query query, long client) {
    Session session = sessionOf(query.sender(), client);
    if (Mix.of(instance, applied) % 2 == 0) {
      Runnable run =
          () ->
              sessions
                  .query(session, query, this::onChangingQuery)
                  .ifPresent(supply.operations()::warn);
      call(
          "a query",
          () -> {
            if (queries.isChangedBy(run, state)) {
              onChangingQuery(SenderSessions.CHANGING_QUERY);
            }
          });
    }
  }

  private void onChangingQuery(String mistake) {
    throw new Violation(ServiceFaults.CHANGING_QUERY, "the service " + mistake)
        .withDetails("\n  at a query before " + lastOperation());
  }

  private String lastOperation() {
    return GuestResult.shortened(supply.operations().describe(applied));
  }

  /** An operation without a sender takes the name or the link of the simulated client. */
  private Session sessionOf(Sender sender, long client) {
    if (!supply.operations().link().isEmpty()) {
      return sessions.ofLink(supply.operations().link());
    }
    if (!sender.equals(Sender.ANONYMOUS)) {
      return sessions.of(sender, client);
    }
    return node.link(client).isEmpty()
        ? sessions.of(Sender.named(node.sessionName(client)), client)
        : sessions.ofLink(node.link(client));
  }

  void onSessionOpen(long client, long timestampNs) {
    Timer before = begin(timestampNs);
    sessionOf(Sender.ANONYMOUS, client);
    followTimer(before);
  }

  void onSessionClose(long client, long timestampNs, CloseReason reason) {
    Timer before = begin(timestampNs);
    sessions.disconnect(client, reason);
    followTimer(before);
  }

  void onHistoryLoss(HistoryLoss loss) {
    Timer before = begin(loss.timestampNs());
    LossField field = new LossField(loss.epoch(), loss.cause());
    UnsafeBuffer payload = new UnsafeBuffer(new byte[field.payloadLength()]);
    field.put(payload, 0);
    apply(
        "a loss of history",
        RecordKind.EPOCH_START,
        new BytesOperation().wrap(payload, 0, payload.capacity()));
    followTimer(before);
  }

  void onTimer(long timestampNs) {
    long id = begin(timestampNs).id();
    apply("timer " + id, RecordKind.TIMER, new BytesOperation().by(0, id));
    followTimer(null);
  }

  /**
   * Sets the time and the service version for the next records. Returns the node's timer, or null.
   */
  private Timer begin(long timestampNs) {
    Timer before = shiftNs == UNKNOWN ? null : earliestTimer();
    if (shiftNs == UNKNOWN) {
      shiftNs = supply.operations().start().orElseThrow().header().timestampNs() - timestampNs;
    }
    nowNs = timestampNs + shiftNs;
    int version =
        Math.max(state.rules().service(), supply.versionAfter(applied, service.rulesVersion()));
    RuleVersions due = new RuleVersions(ReplicatedState.RULES, version);
    if (!due.equals(state.rules())) {
      state.at(1, ++sequence, nowNs);
      call(
          "the switch from service version " + state.rules().service() + " to " + version,
          () -> state.onRules(due));
    }
    return before;
  }

  private Timer earliestTimer() {
    Timer[] first = {null};
    state
        .timers()
        .pollDue(
            Long.MAX_VALUE,
            (id, deadlineNs) -> {
              first[0] = new Timer(id, deadlineNs);
              return false;
            },
            1);
    return first[0];
  }

  private void followTimer(Timer before) {
    Timer first = earliestTimer();
    if (first == null) {
      node.cancelTimer(TIMER_ID);
    } else if (!first.equals(before)) {
      // The bounds keep an extreme deadline from overflowing.
      node.scheduleTimer(
          TIMER_ID, Math.max(0, Math.min(first.deadlineNs(), Long.MAX_VALUE / 2)) - shiftNs);
    }
  }

  private void apply(String what, RecordKind kind, BytesOperation record) {
    record.at(++sequence, nowNs);
    call(what, () -> state.apply(kind, 1, record));
  }

  /**
   * Fails the run if a callback misuses its buffers, or throws an exception that would stop a real
   * replica.
   */
  private void call(String what, Runnable callback) {
    boolean isOperation = what.equals(ServiceRun.OPERATION);
    try {
      watch.run(isOperation, callback);
    } catch (Violation e) {
      throw e;
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      throw failure(isOperation ? lastOperation() : what, e);
    }
    if (!mistakes.isEmpty()) {
      throw new Violation(ServiceFaults.OUT_OF_BOUNDS, "the service " + mistakes.get(0))
          .withDetails("\n  at " + (isOperation ? lastOperation() : what));
    }
    if (watch.hasChanged()) {
      supply.operations().onStateChanged();
    }
  }

  static Violation failure(String where, Throwable error) {
    return new Violation(
        ServiceFaults.THROWS, "the service has failed at " + where + ": " + error, error);
  }

  /** Returns the result of the last operation. */
  GuestResult result(String name) {
    return new GuestResult(
        name, applied, effects.answer(), effects.outputs(), service.digest(), hash, isRestored);
  }

  /** Returns a hash of all answers, outputs and digests up to the last operation. */
  long hash() {
    return hash;
  }

  void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[4 * Long.BYTES]);
    frame.putLong(0, applied);
    frame.putLong(Long.BYTES, sequence);
    frame.putLong(2 * Long.BYTES, hash);
    frame.putLong(3 * Long.BYTES, shiftNs);
    output.frame(frame, 0, frame.capacity());
    sessions.writeSnapshot(output);
    state.writeSnapshot(output);
  }

  void readSnapshot(SnapshotInput input) {
    watch.finish();
    isRestored = true;
    input.poll((frame, offset, length) -> {
      applied = frame.getLong(offset);
      sequence = frame.getLong(offset + Long.BYTES);
      hash = frame.getLong(offset + 2 * Long.BYTES);
      shiftNs = frame.getLong(offset + 3 * Long.BYTES);
    });
    sessions.readSnapshot(input);
    state.readSnapshot(input);
  }

  void discard() {
    supply.discard(service);
  }
}
