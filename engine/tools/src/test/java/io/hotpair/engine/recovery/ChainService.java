package io.hotpair.engine.recovery;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A service whose state is a hash of its whole history. Each operation is a number. Its answer is
 * the new state and the service version, and its output is the new state.
 *
 * <p>The operation {@code -n} makes build {@code n} throw. Later builds apply it, so a forgotten
 * skip either stops a node or changes its state. Some other operations throw before they change
 * anything, and the service rejects every operation that fails in that way. A storage error that
 * becomes an operation's result therefore shows as a wrong state.
 *
 * <p>The operations from a link are only listed, so they change no answer and no output.
 */
public final class ChainService implements ReplicatedService {
  static final String STREAM = "states";

  /** This operation also sends an output of the maximum length to an owner who is absent. */
  static final long BULKY = Long.MAX_VALUE;

  /** This operation is rejected. Its answer is only the unchanged state. */
  static final long INVALID = 0;

  /** The build of the commands. It supports every version, and has the bugs of all builds. */
  private static final int OF_COMMANDS = 10_000;

  /**
   * A snapshot has two such frames. Like a real one, it exceeds the transfer window. It is also
   * larger than the recent records, so {@code backup --follow} rarely copies it.
   */
  private static final int FRAME_BYTES = 384 << 10;

  /** Marks an output on which one build of a link's target throws. */
  private static final int POISONED_LENGTH = Long.BYTES + Integer.BYTES;

  /** Lets the host act on the thread of a callback. */
  interface Hooks {
    default String name() {
      return ChainService.class.getName();
    }

    default void onStart() {}

    default void onOperation() {}

    default void onHalfRead() {}

    default void onHalfWritten() {}
  }

  private final Hooks hooks;
  private final int build;
  private final Deliveries deliveries = new Deliveries();
  private ServiceContext context;
  private Outputs outputs;
  private volatile int version = 1;
  private volatile long state;

  public ChainService() {
    this(OF_COMMANDS, new Hooks() {});
  }

  ChainService(int build, Hooks hooks) {
    this.hooks = hooks;
    this.build = build;
  }

  static long next(long state, long operation, long version) {
    return (state * 31 + operation) * 31 + version;
  }

  /** Returns an operation whose output makes this build of a link's target throw. */
  static long poison(int targetBuild) {
    return BULKY - targetBuild;
  }

  @Override
  public String name() {
    return hooks.name();
  }

  long state() {
    return state;
  }

  Deliveries deliveries() {
    return deliveries;
  }

  void load(long imported) {
    state = imported;
  }

  int activeVersion() {
    return version;
  }

  @Override
  public int rulesVersion() {
    return build;
  }

  @Override
  public void onRulesVersion(int active) {
    version = active;
  }

  @Override
  public void onStart(ServiceContext context) {
    this.context = context;
    outputs = context.outputs(STREAM);
    hooks.onStart();
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    hooks.onOperation();
    if (isFromLink(operation)) {
      onDelivery(operation);
      return 0;
    }
    long number = operation.buffer().getLong(operation.offset());
    if (number == INVALID) {
      throw new IllegalArgumentException("an invalid operation");
    }
    if (number == BULKY) {
      outputs.buffer().setMemory(0, Outputs.MAX_LENGTH, (byte) state);
      outputs.toOwner(1, Outputs.MAX_LENGTH);
    }
    long next = next(state, number, version);
    outputs.buffer().putLong(0, next);
    if (number != BULKY && number > poison(OF_COMMANDS)) {
      outputs.buffer().putInt(Long.BYTES, (int) (BULKY - number));
      outputs.toStream(1, POISONED_LENGTH);
    } else {
      outputs.toStream(1, Long.BYTES);
    }
    state = next;
    if (number == -build || (number < 0 && build == OF_COMMANDS)) {
      throw new IllegalStateException("the bug of build " + -number);
    }
    answer.putLong(0, next);
    answer.putLong(Long.BYTES, version);
    return 2 * Long.BYTES;
  }

  private boolean isFromLink(Operation operation) {
    return context.link(operation.sessionId()).equals(SystemFile.LINK);
  }

  private void onDelivery(Operation operation) {
    long value = operation.buffer().getLong(operation.offset());
    deliveries.add(
        new Deliveries.Delivery(operation.sequence(), operation.clientSequence(), value));
    if (operation.length() == POISONED_LENGTH) {
      int buggy = operation.buffer().getInt(operation.offset() + Long.BYTES);
      // After a loss of history, a fixed build receives the output again, and applies it.
      if (buggy == build || (build == OF_COMMANDS && buggy >= version)) {
        throw new IllegalStateException("the bug of build " + buggy);
      }
    }
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    long number = operation.buffer().getLong(operation.offset());
    if (number < 0 || isFromLink(operation)) {
      throw failure;
    }
    if (number != INVALID) {
      failure.printStackTrace(System.out); // The model will report only the wrong state.
    }
    answer.putLong(0, state);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return state + deliveries.digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_BYTES]);
    output.frame(frame, 0, FRAME_BYTES);
    hooks.onHalfWritten();
    frame.putLong(0, state);
    output.frame(frame, 0, FRAME_BYTES);
    deliveries.write(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((frame, offset, length) -> state = 0);
    hooks.onHalfRead();
    input.poll((frame, offset, length) -> state = frame.getLong(offset));
    deliveries.read(input);
  }
}
