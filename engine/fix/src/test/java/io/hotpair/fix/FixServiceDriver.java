package io.hotpair.fix;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs the FIX service as a node does, and captures its outgoing messages with | as the delimiter.
 */
final class FixServiceDriver implements AnswerOutput {
  /** Trading days end at 22:00 UTC. */
  static final long DAY_END_S = TimeUnit.HOURS.toSeconds(22);

  private final FixService service = new FixService();
  final ReplicatedState state = new ReplicatedState(service, this, 8);
  private final List<String> said = new ArrayList<>();
  private LogonAnswer answer;
  private long sequence;
  private long startNs;
  private int version;

  /** What the gateway sends with a Logon. Null stands for a gateway that cannot reset. */
  SessionPolicy policy;

  /** Creates a service at its latest version, with an open client session. */
  static FixServiceDriver ready() {
    return ready(new FixService().rulesVersion());
  }

  /** Creates a service at the given version, with an open client session. */
  static FixServiceDriver ready(int rules) {
    FixServiceDriver served = new FixServiceDriver();
    served.activate(rules);
    served.state.onSessionOpen(1, 0, "", 0);
    return served;
  }

  /** Logs a counterparty on. Returns the answer, or null if there is none. */
  LogonAnswer logOn(String compId, Kind kind, long number) {
    return logOn(compId, kind, number, "98=0|108=30|");
  }

  /** Logs a counterparty on with the given body fields. */
  LogonAnswer logOn(String compId, Kind kind, long number, String rest) {
    answer = null;
    offer(
        kind,
        policy == null ? 0 : policy.encodeForLogon(),
        DAY_END_S,
        "35=A|49=" + compId + "|34=" + number + "|52=x|" + rest);
    return answer;
  }

  void activate(int rules) {
    version = rules;
    state.onRules(new RuleVersions(ReplicatedState.RULES, rules));
  }

  /** Returns the answer to the last operation, or null if it was not a Logon. */
  LogonAnswer answer() {
    return answer;
  }

  /** Returns the replicated time plus some seconds, as a UTCTimestamp. */
  String time(long plusSeconds) {
    return FixText.time(Instant.ofEpochSecond(plusSeconds, startNs + sequence * 1_000_000));
  }

  /** Fires the next timer, and returns false if none is due. */
  boolean fireTimer() {
    long nowNs = startNs + sequence * 1_000_000;
    List<Long> due = new ArrayList<>();
    state.timers().pollDue(nowNs, (id, deadlineNs) -> due.add(id), 1);
    state.at(1, sequence, nowNs);
    due.forEach(id -> state.onTimer(id, nowNs));
    return !due.isEmpty();
  }

  /** Makes the next operation one that an operator has skipped. */
  void skipNext() {
    SkipTable skips = new SkipTable(List.of(new SkipTable.Skip(1, sequence + 1)));
    state.skipping(() -> skips);
  }

  /** Returns a cluster that continues from this state, a second after the lost history's end. */
  FixServiceDriver afterLosing(FixServiceDriver lost) {
    FixServiceDriver next = restored();
    next.sequence++;
    next.startNs = lost.startNs + (lost.sequence - next.sequence + 1_000) * 1_000_000;
    long nowNs = next.startNs + next.sequence * 1_000_000;
    // Epochs of abandoned histories need not differ.
    LossField field = new LossField(2, Cause.POWER_FAILURE);
    UnsafeBuffer loss = new UnsafeBuffer(new byte[field.payloadLength()]);
    field.put(loss, 0);
    next.state.apply(
        RecordKind.EPOCH_START,
        1,
        new BytesOperation().wrap(loss, 0, loss.capacity()).at(next.sequence, nowNs));
    return next;
  }

  /** Advances replicated time. */
  void sleep(long ns) {
    startNs += ns;
  }

  /** Sends a message from a counterparty, given its MsgType, MsgSeqNum and body fields. */
  void say(LogonAnswer session, String compId, char type, long number, String rest) {
    String header = "35=" + type + "|49=" + compId + "|56=HOTPAIR|34=" + number + "|52=x|";
    offer(Kind.MESSAGE, session.owner(), session.connection(), header + rest);
  }

  /** Returns the service's state for a session. */
  FixSession known(LogonAnswer session) {
    return service.session(session.owner());
  }

  /** Returns the MsgSeqNum expected in the counterparty's next message. */
  long next(LogonAnswer session) {
    return known(session).next;
  }

  /** A time of x stands for the current time. Service versions before 5 read no times. */
  void offer(Kind kind, long owner, long connection, String text) {
    String timed =
        version < 5 ? text : text.replaceAll("\\b(52|60|122)=x\\|", "$1=" + time(0) + "|");
    byte[] bytes = timed.replace('|', '\1').getBytes(StandardCharsets.ISO_8859_1);
    UnsafeBuffer operation = new UnsafeBuffer(new byte[FixOperation.TEXT + bytes.length]);
    FixOperation.begin(operation, kind, owner, connection);
    operation.putBytes(FixOperation.TEXT, bytes);
    apply(operation, operation.capacity());
  }

  void apply(DirectBuffer operation, int length) {
    sequence++;
    long nowNs = startNs + sequence * 1_000_000;
    state.at(1, sequence, nowNs);
    state.onOperation(
        new BytesOperation().wrap(operation, 0, length).at(sequence, nowNs).by(1, sequence));
  }

  /**
   * Returns the messages published since the last call, each with its owner number and MsgSeqNum.
   */
  List<String> take() {
    List<String> taken = List.copyOf(said);
    said.clear();
    return taken;
  }

  /** Returns a hash of the bytes of the service's snapshot. */
  int snapshotHash() {
    int[] hash = {0};
    service.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      hash[0] = 31 * hash[0] + Arrays.hashCode(frame);
    });
    return hash[0];
  }

  /** Returns a copy that is restored from a snapshot. */
  FixServiceDriver restored() {
    return restoredInto(new FixServiceDriver(), frame -> {});
  }

  /** Replaces another driver's state with a snapshot, whose frames the caller may change. */
  FixServiceDriver restoredInto(FixServiceDriver restored, Consumer<byte[]> onFrame) {
    ArrayDeque<byte[]> frames = new ArrayDeque<>();
    state.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      onFrame.accept(frame);
      frames.add(frame);
    });
    restored.state.readSnapshot(handler -> {
      byte[] frame = frames.poll();
      if (frame != null) {
        handler.frame(new UnsafeBuffer(frame), 0, frame.length);
      }
      return frame != null;
    });
    restored.sequence = sequence;
    restored.startNs = startNs;
    restored.version = version;
    restored.policy = policy;
    return restored;
  }

  @Override
  public void onOutput(OutputRecord output) {
    DirectBuffer record = output.encode();
    int length = output.recordLength();
    RecordFlyweight flyweight = new RecordFlyweight().wrap(record, 0, length);
    if (flyweight.sessionId() >= FixSessions.FIRST_OWNER) {
      int at = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;
      String text = FixText.text(new UnsafeBuffer(record, at, length - at), length - at);
      long owner = flyweight.sessionId() - FixSessions.FIRST_OWNER;
      said.add(owner + " " + flyweight.clientSequence() + " " + text);
    }
  }

  @Override
  public void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    try {
      answer = LogonAnswer.read(buffer, 0, length);
    } catch (IOException e) {
      answer = null;
    }
  }

  @Override
  public void onRepeat(Session session, long clientSequence) {
    throw new IllegalStateException("repeat of " + clientSequence);
  }
}
