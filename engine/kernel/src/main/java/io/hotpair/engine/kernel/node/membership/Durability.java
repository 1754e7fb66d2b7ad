package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;

/** Determines whether the journal is fsynced before a record counts as appended. */
public enum Durability {
  /**
   * Never wait for fsync. The memory-mapped journal survives a process crash. Records survive the
   * loss of a host as long as the other host stays up.
   */
  MAPPED,
  /**
   * Wait for fsync only while this node is the sole member of its view. If the sole member then
   * loses power, no acknowledged operation is lost.
   */
  FORCED_WHEN_ALONE,
  /** Always wait for fsync. */
  FORCED;

  /** Returns whether a record must be fsynced before it counts as appended. */
  public boolean isForceDue(View view, boolean isPrimary) {
    return switch (this) {
      case MAPPED -> false;
      case FORCED_WHEN_ALONE -> isPrimary && view.members().size() == 1;
      case FORCED -> true;
    };
  }
}
