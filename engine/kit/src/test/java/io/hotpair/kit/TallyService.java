package io.hotpair.kit;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.LongStateService;
import org.agrona.MutableDirectBuffer;

/** A minimal service that adds each operation's number to a tally, and answers with the tally. */
final class TallyService extends LongStateService {

  TallyService() {
    this(0);
  }

  /** Creates a service with a different initial tally, so that its answers diverge. */
  TallyService(long state) {
    this.state = state;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    state += operation.buffer().getLong(operation.offset());
    answer.putLong(0, state);
    return Long.BYTES;
  }
}
