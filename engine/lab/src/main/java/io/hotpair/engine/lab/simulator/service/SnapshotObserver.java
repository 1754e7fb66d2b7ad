package io.hotpair.engine.lab.simulator.service;

/** Observes what a node does with an instance of {@link SimService} that it uses for snapshots. */
public interface SnapshotObserver {
  SnapshotObserver NONE = new SnapshotObserver() {};

  /** Called when the instance writes a snapshot under a service version. */
  default void onWriting(int serviceVersion) {}

  default void onRestored() {}

  /** Called before an operation. If the result is false, the instance throws. */
  default boolean survives(long sequence) {
    return true;
  }
}
