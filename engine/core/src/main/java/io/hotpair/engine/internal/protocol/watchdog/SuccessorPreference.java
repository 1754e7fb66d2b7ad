package io.hotpair.engine.internal.protocol.watchdog;

/** Who is to take over, where several could. */
@FunctionalInterface
public interface SuccessorPreference {
  /** Whoever is asked about first. */
  SuccessorPreference NONE = (nodeId, otherId) -> false;

  /** Whether the first of two members is the better choice. */
  boolean isPreferred(int nodeId, int otherId);

  /** Why a member is not to be made primary on purpose, though it could be; empty if it may. */
  default String objection(int nodeId) {
    return "";
  }
}
