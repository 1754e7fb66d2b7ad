package io.hotpair.engine.process.loading;

import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;

/** A placeholder for reading the records of an unspecified service. It has no named streams. */
final class UnknownService implements ReplicatedService {
  private static final String WHOSE =
      "give the service of these operations with --service or --jar";

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    throw new CommandException(WHOSE);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    throw new CommandException(WHOSE);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    throw new CommandException(WHOSE);
  }
}
