package io.hotpair.testing;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;

/** A service whose snapshots hold nothing. */
public interface EmptySnapshots extends ReplicatedService {
  @Override
  default void writeSnapshot(SnapshotOutput output) {}

  @Override
  default void readSnapshot(SnapshotInput input) {}
}
