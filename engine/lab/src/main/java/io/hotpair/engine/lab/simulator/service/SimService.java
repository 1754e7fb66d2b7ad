package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A small deterministic service with key-value registers and timers. Its digest covers every event,
 * so any divergence between two histories shows immediately.
 */
public final class SimService implements ReplicatedService {
  /**
   * The service never closes a session whose name begins like this, so its loss is always the
   * cluster's fault.
   */
  public static final String NEVER_CLOSED = "visitor";

  /**
   * The length of an operation without padding, which also lengthens its output. An operation
   * consists of four longs: client, number, key and value.
   */
  public static final int OPERATION_LENGTH = 4 * Long.BYTES;

  /** The offset of an operation's number, which the service does not interpret. */
  public static final int NUMBER_OFFSET = Long.BYTES;

  /**
   * The number of values that the service stores. Each value also has a timer that can be
   * rescheduled and reused.
   */
  public static final int KEYS = 8;

  /**
   * The number of kinds of timer request. An operation encodes the kind in its key, as {@code index
   * + kind * KEYS}.
   */
  public static final int TIMER_REQUESTS = 4;

  /** The key that requests an answer whose length is too great, or negative. */
  public static final int LONG_ANSWER = KEYS * (1 + TIMER_REQUESTS);

  /** The key of an operation that throws, and that the service then rejects. */
  public static final int REJECTED = -1;

  /** The key of an operation that throws {@link Poisoned}, or whose timer or session does. */
  public static final int POISON = -2;

  /** A query of 1 to this many bytes fails, in another way for each length. */
  public static final int INVALID_QUERIES = 4;

  /** The length of an occasional long answer. */
  public static final int LONGEST_ANSWER = 128;

  public static final String NAME = "simulated";

  /**
   * The service version of the oldest build that any node runs. In this version and later ones,
   * timers must not fire early. Each service version produces different digests, so replaying a
   * record under the wrong version is detected.
   */
  public static final int FIRST_BUILD = 2;

  /**
   * The name of the output stream that receives the state hash after each operation. The hash is
   * also published to the stream of the client that sent the operation.
   */
  public static final String STREAM = "states";

  /** The length of an occasional output that is too long for a pack. */
  private static final int LARGE_LENGTH = 1100;

  private static final int HASH_AT = 2 * KEYS * Long.BYTES;
  private static final int CLOSING_ONE_IN = 307;
  private static final int FAULTY_FORWARD_ONE_IN = 401;
  private static final int MAX_HOPS = 2;

  private final int build;
  private final Observer observer;
  private final int padding;
  private final int timersPerOperation;
  private final boolean isRejecting;
  private final Publishing publishing;
  private final boolean hasOutputs;
  private final long[] registers = new long[KEYS];
  private final long[] deadlines = new long[KEYS];
  private Runnable onPublished = () -> {};
  private Runnable onUsedRestore = () -> {};
  private ServiceContext context;
  private Outputs outputs;
  private long hash;
  private long count;
  private long lastForwarded;
  private long timestampNs;
  private int rulesInForce = 1;
  private long flippedBits;
  private long firstChanged;
  private long lastChanged;
  private long bitsLostInSnapshots;
  private boolean isFillingHeap;
  private SnapshotObserver snapshots = SnapshotObserver.NONE;
  private int digestsToFullHeap;

  /** The session whose end throws. That happens in the record that sets this field. */
  private long poisonedSession;

  /** Whether the poisoned timer was skipped, and has not been scheduled again. */
  private boolean isTimerSkipped;

  /** Is notified of every applied operation. */
  @FunctionalInterface
  public interface Observer {
    void onApplied(Operation operation, long stateHash);
  }

  /** Stops the node, until an operator has skipped the call. */
  public static final class Poisoned extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Poisoned() {
      super("a poisoned call");
    }
  }

  /**
   * Creates a service whose version is {@code build}, with {@code padding} extra bytes in its
   * snapshots. If {@code isRejecting}, it answers exceptions with a rejection. If {@code
   * timersPerOperation} is 0, only some operations schedule a timer.
   */
  public SimService(
      int build,
      Observer observer,
      int padding,
      int timersPerOperation,
      boolean isRejecting,
      Publishing publishing) {
    this.publishing = publishing;
    hasOutputs = publishing.hasOutputs();
    this.isRejecting = isRejecting;
    this.build = build;
    this.observer = observer;
    this.padding = padding;
    this.timersPerOperation = timersPerOperation;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int rulesVersion() {
    return build;
  }

  @Override
  public void onRulesVersion(int version) {
    rulesInForce = version;
  }

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = hasOutputs ? context.outputs(STREAM, Forwarded.STREAM) : null;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    time(operation.timestampNs());
    if (!snapshots.survives(operation.sequence())) {
      throw new Poisoned();
    }
    if (operation.sessionId() == poisonedSession && SessionIds.isRemote(poisonedSession)) {
      throw new Violation("skips-keep-their-effect", "a session has outlived its skipped end");
    }
    long key = operation.buffer().getLong(operation.offset() + 16, ByteOrder.LITTLE_ENDIAN);
    long value = operation.buffer().getLong(operation.offset() + 24, ByteOrder.LITTLE_ENDIAN);
    if (key == POISON && !poisonLaterCall(operation, value)) {
      observer.onApplied(operation, hash);
      throw poisoned();
    }
    if (key == REJECTED) {
      observer.onApplied(operation, hash);
      failOnEveryNode(value);
    }
    int index = (int) Long.remainderUnsigned(key, KEYS);
    long former = registers[index];
    registers[index] = value;
    count++;
    hash = Mix.of(hash + rulesInForce, operation.sequence());
    hash = Mix.of(hash, operation.timestampNs());
    hash = Mix.of(hash, operation.sessionId() + operation.clientSequence());
    hash = Mix.of(hash, operation.buffer(), operation.offset(), operation.length());
    hash = Mix.of(hash, context.link(operation.sessionId()).hashCode());
    for (int i = 0; i < Math.max(timersPerOperation, value % 5 == 0 ? 1 : 0); i++) {
      context.scheduleTimer(
          SimTimers.id(operation.sequence(), i), operation.timestampNs() + SimTimers.DELAY_NS);
    }
    if (value % 17 == 0) {
      hash = Mix.of(hash, context.cancelTimer(SimTimers.id(operation.sequence() - 1, 0)) ? 1 : 0);
    }
    onTimerRequest(index, key / KEYS, value >>> 8, operation.timestampNs());
    if (rulesInForce >= FIRST_BUILD) {
      useBuffersCarelessly(operation, answer);
      addSender(operation.sessionId());
      if (value % CLOSING_ONE_IN == 1) {
        hash = Mix.of(hash, context.closeSession(operation.sessionId()) ? 1 : 0);
      }
    }
    observer.onApplied(operation, hash);
    boolean isChanged = operation.sequence() >= firstChanged && operation.sequence() <= lastChanged;
    long result = isChanged ? ~hash : hash;
    if (hasOutputs) {
      boolean isLinked = LinkSession.isLink(operation.sessionId());
      // The link's output comes first, so that it is the one at the edge of the link's hold.
      forward(
          operation,
          isLinked ? Forwarded.decode(operation.buffer(), operation.offset()).hops() : 0);
      outputs.buffer().putLong(0, result);
      int padded = Long.BYTES + Math.max(0, operation.length() - OPERATION_LENGTH);
      outputs.toStream(1, value % 61 == 1 ? LARGE_LENGTH : Math.min(padded, LARGE_LENGTH));
      long owner =
          isLinked ? 0 : operation.buffer().getLong(operation.offset(), ByteOrder.LITTLE_ENDIAN);
      outputs.toOwner(owner, Long.BYTES);
      onPublished.run();
    }
    answer.putLong(0, count, ByteOrder.LITTLE_ENDIAN);
    answer.putLong(8, result, ByteOrder.LITTLE_ENDIAN);
    answer.putLong(16, former, ByteOrder.LITTLE_ENDIAN);
    if (isLongAnswer(operation.buffer(), operation.offset())) {
      answer.putByte(MAX_ANSWER_LENGTH, (byte) 1);
      return value % 2 == 0 ? MAX_ANSWER_LENGTH + 1 : -1;
    }
    return value % 59 == 1 ? LONGEST_ANSWER : 3 * Long.BYTES;
  }

  /** Publishes outputs that no history has, and that are too long to wait in a pack (O10). */
  private Poisoned poisoned() {
    for (int i = 0; hasOutputs && i < Math.floorMod(hash, 4); i++) {
      outputs.buffer().putLong(0, ~hash);
      outputs.toStream(1, i == 1 ? Long.BYTES : LARGE_LENGTH);
      onPublished.run();
    }
    return new Poisoned();
  }

  /** Sets what runs inside a callback, after it has published outputs. */
  public void onPublished(Runnable action) {
    onPublished = action;
  }

  /** Sets what runs if this instance reads a snapshot while it has a state. */
  public void onUsedRestore(Runnable action) {
    onUsedRestore = action;
  }

  /** Makes a timer or the end of the session throw. Returns false if the operation must throw. */
  private boolean poisonLaterCall(Operation operation, long value) {
    int choice = Math.floorMod(value, 4);
    if (choice == 0) {
      context.scheduleTimer(SimTimers.POISONED, operation.timestampNs());
      isTimerSkipped = false;
    } else if (choice == 1 && context.closeSession(operation.sessionId())) {
      poisonedSession = operation.sessionId();
    }
    return choice <= 1;
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    time(event.timestampNs());
    if (event.kind() == SkippedEvent.Kind.TIMER && event.id() == SimTimers.POISONED) {
      requireTimerPending();
      isTimerSkipped = true;
    }
    hash = Mix.of(Mix.of(hash, event.kind().ordinal()), event.id());
    if (hash % 3 == 0) {
      throw poisoned();
    }
  }

  private void requireTimerPending() {
    if (isTimerSkipped) {
      throw new Violation("skips-keep-their-effect", "a skipped timer fires again");
    }
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    time(loss.timestampNs());
    hash = Mix.of(Mix.of(hash, loss.epoch()), loss.lastKeptSequence());
    hash = Mix.of(hash, LastLoss.codeOf(loss.cause()));
  }

  private void forward(Operation operation, long hops) {
    if (!publishing.isForwarding() || hops == MAX_HOPS) {
      return;
    }
    long draw = Long.remainderUnsigned(hash, FAULTY_FORWARD_ONE_IN);
    long key = publishing.mayPoison() && draw == 0 ? POISON : draw % KEYS;
    new Forwarded(hash, hops + 1, key, lastForwarded, operation.sequence())
        .encode(outputs.buffer());
    outputs.toStream(2, publishing.mayOversize() && draw == 1 ? LARGE_LENGTH : Forwarded.LENGTH);
    lastForwarded = hash;
  }

  /**
   * Reads outside the operation, and leaves bytes where later answers and outputs do not write
   * (S1). The record that activates {@link #FIRST_BUILD} also activates Hotpair's current rules.
   */
  private void useBuffersCarelessly(Operation operation, MutableDirectBuffer answer) {
    DirectBuffer input = operation.buffer();
    hash = Mix.of(hash, input.capacity() + operation.offset());
    hash = Mix.of(hash, input.getLong(operation.offset() + operation.length()));
    if (count % 7 == 0) {
      answer.putLong(LONGEST_ANSWER / 2, hash);
      if (hasOutputs) {
        outputs.buffer().putLong(LARGE_LENGTH / 2, hash);
      }
    }
  }

  /** Throws, mostly by asking for an output that the service's context must refuse. */
  private void failOnEveryNode(long value) {
    if (!hasOutputs) {
      throw new IllegalArgumentException("an invalid operation");
    }
    switch (Math.floorMod(value, 5)) {
      case 0 -> outputs.toOwner(-1, 0);
      case 1 -> outputs.toStream(0, 0);
      case 2 -> outputs.toStream(3, 0);
      case 3 -> outputs.toStream(1, -1);
      default -> outputs.toStream(1, Outputs.MAX_LENGTH + 1);
    }
    throw new Violation("misuse-is-refused", "an invalid output was accepted");
  }

  /** Rejects carelessly, without asking whether the operation or the node has failed (S2). */
  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    if (!isRejecting
        || failure instanceof Poisoned
        || failure instanceof Violation
        || failure instanceof SimulatedCrash) {
      throw failure;
    }
    answer.putLong(0, count, ByteOrder.LITTLE_ENDIAN);
    return Long.BYTES;
  }

  /** Answers with the number of applied operations, and the hash code of the sender's name. */
  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putInt(Long.BYTES, context.sessionName(sessionId).hashCode(), ByteOrder.LITTLE_ENDIAN);
    answer.putLong(0, count, ByteOrder.LITTLE_ENDIAN);
    return switch (length) {
      case 0 -> Long.BYTES + Integer.BYTES;
      case 1 -> -1;
      case 2 -> MAX_ANSWER_LENGTH + 1;
      case 3 -> Integer.MIN_VALUE;
      default -> throw new IllegalArgumentException("a query must be empty");
    };
  }

  /** Encodes an operation. */
  public static byte[] operation(long client, long number, long key, long value) {
    return ByteBuffer.allocate(OPERATION_LENGTH)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(client)
        .putLong(number)
        .putLong(key)
        .putLong(value)
        .array();
  }

  /** Returns whether an operation requests an answer whose length is too great, or negative. */
  public static boolean isLongAnswer(DirectBuffer operation, int offset) {
    return operation.getLong(offset + 16, ByteOrder.LITTLE_ENDIAN) >= LONG_ANSWER;
  }

  /** Returns whether an operation is the kind that throws. */
  public static boolean isPoison(DirectBuffer operation) {
    return operation.getLong(16, ByteOrder.LITTLE_ENDIAN) == POISON;
  }

  /** Schedules, reschedules or cancels the timer of a register. */
  private void onTimerRequest(int index, long request, long value, long nowNs) {
    if (request == 1) {
      if (context.cancelTimer(-index) != (deadlines[index] != 0)) {
        throw new Violation("timers-keep-their-time", "a timer is cancelled in another state");
      }
      deadlines[index] = 0;
    } else if (request > 1 && request <= TIMER_REQUESTS) {
      deadlines[index] = nowNs + Long.remainderUnsigned(value, 4 * SimTimers.DELAY_NS);
      context.scheduleTimer(-index, deadlines[index]);
    }
  }

  private void time(long nowNs) {
    if (nowNs < timestampNs) {
      throw new Violation("time-goes-on", "replicated time fell by " + (timestampNs - nowNs));
    }
    timestampNs = nowNs;
  }

  @Override
  public void onTimer(long correlationId, long nowNs) {
    time(nowNs);
    if (correlationId == SimTimers.POISONED) {
      requireTimerPending();
      throw poisoned();
    }
    if (correlationId <= 0) {
      int index = (int) -correlationId;
      boolean isEarly = nowNs < deadlines[index] && rulesInForce >= FIRST_BUILD;
      if (deadlines[index] == 0 || isEarly) {
        throw new Violation(
            "timers-keep-their-time",
            deadlines[index] == 0
                ? "a timer fires that is not pending"
                : "a timer fires " + (deadlines[index] - nowNs) + " ns early");
      }
      deadlines[index] = 0;
    }
    hash = Mix.of(Mix.of(hash, correlationId), nowNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long nowNs) {
    time(nowNs);
    hash = Mix.of(Mix.of(hash, sessionId), nowNs);
  }

  @Override
  public void onSessionClose(long sessionId, long nowNs) {
    time(nowNs);
    hash = Mix.of(Mix.of(hash, -sessionId), nowNs);
  }

  @Override
  public void onSessionClose(long sessionId, long nowNs, CloseReason reason) {
    if (sessionId == poisonedSession) {
      throw poisoned();
    }
    onSessionClose(sessionId, nowNs);
    addSender(sessionId);
    hash = Mix.of(hash, reason.ordinal());
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long nowNs) {
    time(nowNs);
    addSender(sessionId);
    if (hash % CLOSING_ONE_IN == 1 && !name.startsWith(NEVER_CLOSED)) {
      context.closeSession(sessionId);
    }
  }

  /** Makes the state depend on the sender, which every replay and restore must reproduce (G1). */
  private void addSender(long sessionId) {
    hash = Mix.of(hash, context.sessionName(sessionId).hashCode());
    hash = Mix.of(hash, context.clientKey(sessionId).hashCode());
  }

  @Override
  public long digest() {
    if (digestsToFullHeap > 0 && --digestsToFullHeap == 0) {
      throw new OutOfMemoryError("a simulated full heap");
    }
    return hash ^ flippedBits;
  }

  /** Corrupts state that the digest covers, but that no answer, output or snapshot contains. */
  public void flipBit() {
    flippedBits = 1;
  }

  public void observe(SnapshotObserver observer) {
    snapshots = observer;
  }

  /** Changes the answers and outputs of the operations in a range of records, but not the state. */
  public void changeResults(long firstSequence, long lastSequence) {
    firstChanged = firstSequence;
    lastChanged = lastSequence;
  }

  /** Returns whether {@link #changeResults} changes an operation's answer. */
  public static boolean hasOrdinaryAnswer(Operation operation) {
    long key = operation.buffer().getLong(operation.offset() + 16, ByteOrder.LITTLE_ENDIAN);
    return key >= 0 && key < LONG_ANSWER;
  }

  /** Makes this instance write snapshots that restore to another state. */
  public void spoilSnapshots() {
    bitsLostInSnapshots = 1;
  }

  /** Makes this instance run out of memory just after a restore, as a misread length does. */
  public void fillHeapAfterRestore() {
    isFillingHeap = true;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    snapshots.onWriting(rulesInForce);
    UnsafeBuffer frame = new UnsafeBuffer(new byte[(2 * KEYS + 4) * Long.BYTES + padding]);
    for (int i = 0; i < KEYS; i++) {
      frame.putLong(i * Long.BYTES, registers[i]);
      frame.putLong((KEYS + i) * Long.BYTES, deadlines[i]);
    }
    frame.putLong(HASH_AT, hash ^ bitsLostInSnapshots);
    frame.putLong(HASH_AT + 8, count);
    frame.putLong(HASH_AT + 16, timestampNs);
    frame.putLong(HASH_AT + 24, lastForwarded);
    output.frame(frame, 0, frame.capacity());
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    if (timestampNs != 0) {
      onUsedRestore.run();
    }
    input.poll(this::onFrame);
    isTimerSkipped = false;
    poisonedSession = 0;
    snapshots.onRestored();
    digestsToFullHeap = isFillingHeap ? 2 : 0; // the restore itself reads the first
  }

  private void onFrame(DirectBuffer frame, int offset, int length) {
    for (int i = 0; i < KEYS; i++) {
      registers[i] = frame.getLong(offset + i * Long.BYTES);
      deadlines[i] = frame.getLong(offset + (KEYS + i) * Long.BYTES);
    }
    hash = frame.getLong(offset + HASH_AT);
    count = frame.getLong(offset + HASH_AT + 8);
    timestampNs = frame.getLong(offset + HASH_AT + 16);
    lastForwarded = frame.getLong(offset + HASH_AT + 24);
  }
}
