package io.hotpair.engine.process.standalone;

import io.hotpair.engine.flow.Query;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.sbe.RecordKind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs a service with a replica's state machine, but without replication. Not thread-safe.
 *
 * <p>Operations come through several clients, one simulated millisecond apart, and timers fire when
 * they are due. Periodically, the oldest client closes its sessions, and a new client connects.
 */
public final class ServiceRun {
  /** The number of spare bytes that must follow an operation that arrives over a link. */
  public static final int TRAILER_LENGTH = LinkSession.EPOCH_LENGTH;

  private static final int SESSIONS = 3;

  /** The number of operations after which the oldest session is closed. */
  private static final int SESSION_OPERATIONS = 500;

  private static final int WINDOW = 16;
  private static final int MOST_TIMERS = 1_000;
  // 2026-01-01T00:00:00Z
  private static final long BEGIN_NS = TimeUnit.SECONDS.toNanos(1_767_225_600);
  private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long LONGEST_STEP_NS = TimeUnit.MINUTES.toNanos(5);

  private final ReplicatedState state;
  private final SenderSessions sessions;
  private final String link;
  private final Caller caller;
  private String warning = "";
  private Consumer<String> onMistake = mistake -> {};
  private boolean areQueriesEnabled;
  private final BytesOperation operation = new BytesOperation();
  private final LongArrayList due = new LongArrayList();
  private long number;
  private long sequence;
  private long nowNs = BEGIN_NS;

  /** Wraps each call to the service, so that the result can be inspected. */
  @FunctionalInterface
  public interface Caller {
    /**
     * Invokes the service by running {@code call}.
     *
     * @param what the reason for the call, such as {@code timer 7} or {@link #OPERATION}
     */
    void call(String what, Runnable call);
  }

  /** The reason that {@link Caller} receives for an operation. */
  public static final String OPERATION = "operation";

  /**
   * Creates a run for a new service instance. If {@code link} is not empty, the operations arrive
   * over that link.
   */
  public ServiceRun(ReplicatedService service, String link, AnswerOutput output, Caller caller) {
    this.link = link;
    this.caller = caller;
    state = new ReplicatedState(service, output, WINDOW);
    sessions = new SenderSessions(state, this::applyRecord);
  }

  /**
   * Reports reads outside the service's input, and impossible lengths of answers. The listener
   * receives a phrase that continues "the service".
   */
  public void onMistake(Consumer<String> listener) {
    state.watchReads(listener);
    state.onInvalidLength(listener);
    onMistake = listener;
  }

  /** Makes the queries reach the service. Without this, they only open their senders' sessions. */
  public void enableQueries() {
    areQueriesEnabled = true;
  }

  /** Continues a cluster's state and time. Call this before {@link #begin}. */
  public void startFrom(SnapshotFile snapshot) {
    snapshot.restore(state);
    sequence = snapshot.sequence();
    nowNs = snapshot.header().timestampNs();
  }

  /** Activates a service version, and opens the initial sessions. */
  public void begin(int version) {
    switchTo(Math.max(version, state.rules().service()));
    if (link.isEmpty()) {
      for (int client = 1; client <= SESSIONS; client++) {
        sessions.of(Sender.ANONYMOUS, client);
      }
    } else {
      sessions.ofLink(link);
    }
  }

  /** Activates a service version, as the last step of an upgrade does. */
  public void switchTo(int version) {
    call(
        "the switch from service version " + state.rules().service() + " to " + version,
        () -> state.onRules(new RuleVersions(ReplicatedState.RULES, version)));
  }

  /** Returns a warning about lost operations or failed queries, or an empty string. */
  public String warning() {
    return warning;
  }

  private void applyRecord(String what, RecordKind kind, BytesOperation record) {
    record.at(++sequence, nowNs);
    caller.call(what, () -> state.apply(kind, 1, record));
  }

  private void call(String what, Runnable work) {
    state.at(1, ++sequence, nowNs);
    caller.call(what, work);
  }

  /**
   * Fires the timers that are due, runs the queries, and applies the next operation. The buffer
   * must have {@link #TRAILER_LENGTH} spare bytes after the operation.
   */
  public void apply(
      List<Query> queries, Sender sender, DirectBuffer buffer, int offset, int length) {
    nowNs += STEP_NS;
    fireTimers();
    long oldest = 1 + number / SESSION_OPERATIONS;
    if (link.isEmpty() && number > 0 && number % SESSION_OPERATIONS == 0) {
      sessions.disconnect(oldest - 1, CloseReason.CLIENT);
      sessions.of(Sender.ANONYMOUS, oldest - 1 + SESSIONS);
    }
    long client = oldest + number % SESSIONS;
    List<Session> askers =
        queries.stream().map(query -> sessions.of(query.sender(), client)).toList();
    Session session = link.isEmpty() ? sessions.of(sender, client) : sessions.ofLink(link);
    warning = SenderSessions.lockOutWarning(sender, session).orElse(warning);
    number++;
    operation.wrap(buffer, offset, length).by(session.id(), session.lastClientSequence() + 1);
    operation.at(++sequence, nowNs);
    // In one call, so that a run with queries has the same calls as a run without.
    caller.call(
        OPERATION,
        () -> {
          for (int i = 0; areQueriesEnabled && i < queries.size(); i++) {
            warning = sessions.query(askers.get(i), queries.get(i), onMistake).orElse(warning);
          }
          state.apply(RecordKind.OPERATION, 1, operation);
        });
  }

  private void fireTimers() {
    due.clear();
    state.timers().pollDue(nowNs, (id, deadlineNs) -> due.add(id), MOST_TIMERS);
    for (int i = 0; i < due.size(); i++) {
      long id = due.getLong(i);
      call("timer " + id, () -> state.onTimer(id, nowNs));
    }
  }

  /**
   * Closes all client sessions, and then fires the remaining timers. To fire them, this method
   * advances the simulated time by several minutes, in steps that double in length.
   */
  public void end() {
    if (link.isEmpty()) {
      long oldest = 1 + Math.max(0, number - 1) / SESSION_OPERATIONS;
      for (long id = oldest; id < oldest + SESSIONS; id++) {
        sessions.disconnect(id, CloseReason.CLIENT);
      }
    }
    for (long stepNs = STEP_NS; stepNs < LONGEST_STEP_NS; stepNs *= 2) {
      nowNs += stepNs;
      fireTimers();
    }
  }

  /** Writes this run's position, followed by the same snapshot that a replica would write. */
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[3 * Long.BYTES]);
    frame.putLong(0, number);
    frame.putLong(Long.BYTES, sequence);
    frame.putLong(2 * Long.BYTES, nowNs);
    output.frame(frame, 0, frame.capacity());
    sessions.writeSnapshot(output);
    state.writeSnapshot(output);
  }

  /** Resumes from a snapshot. Call this instead of {@link #begin}. */
  public void readSnapshot(SnapshotInput input) {
    input.poll((frame, offset, length) -> {
      number = frame.getLong(offset);
      sequence = frame.getLong(offset + Long.BYTES);
      nowNs = frame.getLong(offset + 2 * Long.BYTES);
    });
    sessions.readSnapshot(input);
    state.readSnapshot(input);
  }

  ReplicatedState state() {
    return state;
  }
}
