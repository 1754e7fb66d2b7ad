package io.hotpair.benchmarks.system;

import io.hotpair.engine.internal.session.BytesOperation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Calls a service directly, without a node. Allocation-free and not thread-safe. */
public final class ServiceCall implements ServiceContext {
  private final ReplicatedService service;
  private final MutableDirectBuffer answer = new ExpandableArrayBuffer();
  private final BytesOperation operation = new BytesOperation();
  private long sequence;

  public ServiceCall(ReplicatedService service) {
    this.service = service;
    service.onStart(this);
  }

  /**
   * Applies an operation, writes its answer to {@link #answer}, and returns the answer's length.
   */
  public int apply(DirectBuffer buffer, int offset, int length, long nowNs) {
    sequence++;
    return service.onOperation(operation.wrap(buffer, offset, length).at(sequence, nowNs), answer);
  }

  MutableDirectBuffer answer() {
    return answer;
  }

  @Override
  public void scheduleTimer(long correlationId, long deadlineNs) {
    throw new UnsupportedOperationException("the services of a benchmark use no timers");
  }

  @Override
  public boolean cancelTimer(long correlationId) {
    return false;
  }

  /** Returns outputs that discard everything that the service publishes. */
  @Override
  public Outputs outputs(String... streams) {
    return new DiscardingOutputs();
  }

  private static final class DiscardingOutputs implements Outputs {
    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);

    @Override
    public MutableDirectBuffer buffer() {
      return buffer;
    }

    @Override
    public long toOwner(long owner, int length) {
      return 0;
    }

    @Override
    public long toStream(int stream, int length) {
      return 0;
    }
  }
}
