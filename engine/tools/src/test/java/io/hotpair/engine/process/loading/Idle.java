package io.hotpair.engine.process.loading;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.EmptySnapshots;
import org.agrona.MutableDirectBuffer;

/** A service that does nothing. */
class Idle implements EmptySnapshots {
  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    return 0;
  }
}
