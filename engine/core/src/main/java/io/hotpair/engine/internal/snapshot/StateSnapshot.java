package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.session.ReplicatedState;
import java.util.function.LongConsumer;

/** A whole snapshot, wherever it is kept. Any thread. */
public interface StateSnapshot {
  /** What it says of itself. */
  SnapshotHeader header();

  void forEachSession(SessionVisitor visitor);

  /**
   * Visits the ids of sessions that are over and remembered, the one that ended first before the
   * others.
   */
  void forEachClosedSession(LongConsumer visitor);

  /** The rules in force behind the last record that is in the state. */
  RuleVersions rules();

  /** Position in the log of the last output that the service had said by then; 0 for none. */
  default long outputs() {
    return 0;
  }

  /**
   * Puts the snapshot's state in place of another whole one, at full speed; that is not to be used
   * if this throws.
   *
   * @throws SnapshotException if the service refuses it, or its digest is another afterwards.
   */
  void restore(ReplicatedState state);

  @FunctionalInterface
  interface SessionVisitor {
    /** A session of the state, with the client sequence of its last operation that was applied. */
    void onSession(long sessionId, long lastClientSequence);
  }
}
