package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.RuleVersions;
import java.util.function.LongConsumer;

/** A complete snapshot, independent of how it is stored. Thread-safe. */
public interface StateSnapshot {
  SnapshotHeader header();

  void forEachSession(SessionVisitor visitor);

  /**
   * Visits the ids of the closed sessions that are still remembered, in the order in which they
   * closed.
   */
  void forEachClosedSession(LongConsumer visitor);

  /** Visits the position of each link into the component. */
  default void forEachLink(LinkVisitor visitor) {}

  /** Returns the rules version in effect after the snapshot's last record. */
  RuleVersions rules();

  /**
   * Returns the output log position of the last output published before the snapshot, or 0 if there
   * is none.
   */
  default long outputs() {
    return 0;
  }

  /**
   * Replaces all of {@code state} with the snapshot's state, without throttling. If this method
   * throws, {@code state} must not be used.
   *
   * @throws SnapshotException if the service rejects the snapshot, or the restored state has the
   *     wrong digest
   */
  void restore(ReplicatedState state);

  @FunctionalInterface
  interface SessionVisitor {
    /** Visits a session and the client sequence number of its last applied operation. */
    void onSession(long sessionId, long lastClientSequence);
  }

  @FunctionalInterface
  interface LinkVisitor {
    /** Visits a link's last output, and its source's cluster. An unknown value is 0. */
    void onLink(long sessionId, long number, long epoch, long clusterId);
  }
}
