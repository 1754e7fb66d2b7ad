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
 * skip either stops a node or changes its state.
 */
public final class ChainService implements ReplicatedService {
  static final String STREAM = "states";

  /** The build of the commands. It supports every version, and has the bugs of all builds. */
  private static final int OF_COMMANDS = 10_000;

  /**
   * Like a real state, larger than the recent records, so {@code backup --follow} rarely copies it.
   */
  private static final int SNAPSHOT_BYTES = 256 << 10;

  private final int build;
  private Outputs outputs;
  private volatile int version = 1;
  private volatile long state;

  public ChainService() {
    this(OF_COMMANDS);
  }

  ChainService(int build) {
    this.build = build;
  }

  static long next(long state, long operation, long version) {
    return (state * 31 + operation) * 31 + version;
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
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long number = operation.buffer().getLong(operation.offset());
    long next = next(state, number, version);
    state = next;
    outputs.buffer().putLong(0, next);
    outputs.toStream(1, Long.BYTES);
    if (number == -build || (number < 0 && build == OF_COMMANDS)) {
      throw new IllegalStateException("the bug of build " + -number);
    }
    answer.putLong(0, next);
    answer.putLong(Long.BYTES, version);
    return 2 * Long.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[SNAPSHOT_BYTES]);
    frame.putLong(0, state);
    output.frame(frame, 0, SNAPSHOT_BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((frame, offset, length) -> state = frame.getLong(offset));
  }
}
