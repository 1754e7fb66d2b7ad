package io.hotpair.engine.kernel.watchdog.ports;

/** Breaks ties between members that could become primary. */
@FunctionalInterface
public interface SuccessorPreference {
  /** Prefers no member, so the lowest id wins. */
  SuccessorPreference NONE = (nodeId, otherId) -> false;

  /**
   * Returns whether the member {@code nodeId} is a better choice for primary than the member {@code
   * otherId}.
   */
  boolean isPreferred(int nodeId, int otherId);

  /**
   * Returns why a member must not be the target of a switchover, or an empty string if the
   * switchover is allowed.
   */
  default String objection(int nodeId) {
    return "";
  }
}
