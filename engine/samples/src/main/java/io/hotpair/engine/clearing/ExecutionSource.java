package io.hotpair.engine.clearing;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SourceFilter;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates operations for the {@link ClearingService}. It feeds orders from another source into an
 * order book, and returns the resulting executions. Every eighth operation is an account query
 * instead.
 */
public final class ExecutionSource extends SourceFilter {
  private static final String STREAM = "executions";
  private static final int QUERY_INTERVAL = 8;

  private final int accounts;
  private final long count;
  private final OrderBookService matching = new OrderBookService();
  private final ClearingCommands commands = new ClearingCommands();
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
  private final Deque<byte[]> executions = new ArrayDeque<>();
  private final BytesOperation order = new BytesOperation();
  private final UnsafeBuffer bytes;
  private long given;

  /** Captures the executions that the book publishes. */
  private final class Link implements ServiceContext, Outputs {
    private final UnsafeBuffer output = new UnsafeBuffer(new byte[MAX_LENGTH]);
    private final ExecutionReader reader = new ExecutionReader();
    private int stream;

    @Override
    public Outputs outputs(String... streams) {
      stream = 1 + List.of(streams).indexOf(STREAM);
      return this;
    }

    @Override
    public MutableDirectBuffer buffer() {
      return output;
    }

    @Override
    public long toOwner(long owner, int length) {
      return 1;
    }

    @Override
    public long toStream(int to, int length) {
      if (to == stream && reader.read(output, 0, length).fills().count() > 0) {
        byte[] execution = new byte[length];
        output.getBytes(0, execution);
        executions.add(execution);
      }
      return 1;
    }

    @Override
    public void scheduleTimer(long correlationId, long deadlineNs) {
      throw new UnsupportedOperationException("the order book has no timers");
    }

    @Override
    public boolean cancelTimer(long correlationId) {
      return false;
    }
  }

  /**
   * Creates a source.
   *
   * @param orders an endless source of orders with owners, which is closed with this source
   * @param accounts the number of owners, whose ids start at 1
   * @param count the number of operations to generate
   */
  public ExecutionSource(OperationSource orders, int accounts, long count) {
    super(orders);
    this.accounts = accounts;
    this.count = count;
    bytes = new UnsafeBuffer(new byte[orders.longest()]);
    matching.onStart(new Link());
    matching.onRulesVersion(matching.rulesVersion());
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    if (given == count) {
      return END;
    }
    given++;
    if (given % QUERY_INTERVAL == 0) {
      return commands.queryAccount(into, offset, 1 + given / QUERY_INTERVAL % accounts, 0);
    }
    while (executions.isEmpty()) {
      matching.onOperation(order.wrap(bytes, 0, source.next(bytes, 0)), answer);
    }
    byte[] execution = executions.remove();
    into.putBytes(offset, execution);
    return execution.length;
  }

  @Override
  public int longest() {
    return Outputs.MAX_LENGTH;
  }
}
