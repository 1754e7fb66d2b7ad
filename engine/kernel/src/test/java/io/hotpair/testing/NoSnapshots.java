package io.hotpair.testing;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;

/** A service for a test that must never take or load a snapshot. */
public interface NoSnapshots extends ReplicatedService {
  @Override
  default void writeSnapshot(SnapshotOutput output) {
    throw new UnsupportedOperationException("no snapshots in this test");
  }

  @Override
  default void readSnapshot(SnapshotInput input) {
    throw new UnsupportedOperationException("no snapshots in this test");
  }
}
