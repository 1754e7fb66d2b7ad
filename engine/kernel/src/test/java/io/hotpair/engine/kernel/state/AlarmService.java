package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Schedules, reschedules and cancels timers. An operation consists of a timer id and either a
 * deadline or {@link #CANCEL}. A timer that fires schedules another one.
 */
final class AlarmService implements ReplicatedService {
  static final int LENGTH = 2 * Long.BYTES;
  static final long CANCEL = -1;

  /** The deadline of an operation whose answer has an invalid length. */
  static final long INVALID = -2;

  static final long CHAINED_AFTER_NS = 40_000_000;
  private static final long CHAINED = 1_000;

  private ServiceContext context;
  private long digest;

  @Override
  public void onStart(ServiceContext with) {
    context = with;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long id = operation.buffer().getLong(operation.offset());
    long deadlineNs = operation.buffer().getLong(operation.offset() + Long.BYTES);
    if (deadlineNs == INVALID) {
      return -1;
    }
    boolean wasPending = false;
    if (deadlineNs == CANCEL) {
      wasPending = context.cancelTimer(id);
    } else {
      context.scheduleTimer(id, deadlineNs);
    }
    note(id * 31 + deadlineNs + (wasPending ? 1 : 0));
    answer.putLong(0, digest);
    answer.putLong(Long.BYTES, operation.sequence());
    // Vary the length, so that tests detect a wrong length in the reply cache.
    return Long.BYTES + (int) (operation.sequence() % (Long.BYTES + 1));
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    note(correlationId * 17 + timestampNs);
    if (correlationId < CHAINED) {
      context.scheduleTimer(correlationId + CHAINED, timestampNs + CHAINED_AFTER_NS);
    }
  }

  private void note(long value) {
    digest = digest * 1_000_003 + value;
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    note(sessionId);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    note(-sessionId);
  }

  @Override
  public long digest() {
    return digest;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, digest);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    if (!input.poll((buffer, offset, length) -> digest = buffer.getLong(offset))) {
      throw new IllegalArgumentException("a frame is missing");
    }
  }
}
