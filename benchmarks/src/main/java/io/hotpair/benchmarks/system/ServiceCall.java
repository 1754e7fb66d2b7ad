package io.hotpair.benchmarks.system;

import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Calls a service directly, without a node. Allocation-free and not thread-safe. */
public final class ServiceCall implements ServiceContext {
  private static final Recipients NOBODY =
      new Recipients() {
        @Override
        public void toOwner(DirectBuffer buffer, int offset, int length) {}

        @Override
        public void toSubscriber(DirectBuffer buffer, int offset, int length) {}
      };

  private final ReplicatedService service;
  private final MutableDirectBuffer answer = new ExpandableArrayBuffer();
  private final BytesOperation operation = new BytesOperation();
  private final Recipients recipients;
  private long sequence;

  /** Starts a service whose outputs are discarded. */
  public ServiceCall(ReplicatedService service) {
    this(service, NOBODY);
  }

  /** Starts a service. Outputs on other streams than {@link Recipients#STREAM} are discarded. */
  public ServiceCall(ReplicatedService service, Recipients recipients) {
    this.service = service;
    this.recipients = recipients;
    service.onStart(this);
  }

  /** Activates the newest service version. The order book needs it for owners and outputs. */
  public void activateLatestVersion() {
    service.onRulesVersion(service.rulesVersion());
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

  @Override
  public Outputs outputs(String... streams) {
    return new DirectOutputs(List.of(streams).indexOf(Recipients.STREAM) + 1);
  }

  /** Passes outputs to the recipients, without numbering them. */
  private final class DirectOutputs implements Outputs {
    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
    private final int subscribedStream;

    DirectOutputs(int subscribedStream) {
      this.subscribedStream = subscribedStream;
    }

    @Override
    public MutableDirectBuffer buffer() {
      return buffer;
    }

    @Override
    public long toOwner(long owner, int length) {
      recipients.toOwner(buffer, 0, length);
      return 0;
    }

    @Override
    public long toStream(int stream, int length) {
      if (stream == subscribedStream) {
        recipients.toSubscriber(buffer, 0, length);
      }
      return 0;
    }
  }
}
