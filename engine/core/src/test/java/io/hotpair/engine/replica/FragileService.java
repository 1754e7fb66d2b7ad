package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Publishes one output for each operation. Queries throw, and an empty operation runs a fault. */
final class FragileService implements EmptySnapshots {
  static final String STREAM = "ticks";

  private final Runnable fault;
  private Outputs outputs;

  FragileService(Runnable fault) {
    this.fault = fault;
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() == 0) {
      fault.run();
    }
    outputs.toStream(1, 0);
    return 0;
  }

  /** An empty query returns an invalid length. */
  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    if (length == 0) {
      return -1;
    }
    throw new StackOverflowError("x".repeat(2 * MAX_ANSWER_LENGTH));
  }
}
