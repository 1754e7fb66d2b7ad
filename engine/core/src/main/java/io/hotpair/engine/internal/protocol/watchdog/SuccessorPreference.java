package io.hotpair.engine.internal.protocol.watchdog;

/** Breaks ties between members that could become primary. */
@FunctionalInterface
public interface SuccessorPreference {
  /** Prefers no member, so the lowest id wins. */
  SuccessorPreference NONE = (nodeId, otherId) -> false;

  /** Whether the first member is the better choice. */
  boolean isPreferred(int nodeId, int otherId);

  /** Why a member must not be the target of a switchover; empty if it may be. */
  default String objection(int nodeId) {
    return "";
  }
}
