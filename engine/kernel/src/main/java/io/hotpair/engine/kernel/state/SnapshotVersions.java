package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.sbe.StateEndDecoder;

/** Reads the rules version that was in effect when a snapshot was taken. */
public final class SnapshotVersions {
  private SnapshotVersions() {}

  /**
   * Returns the rules version in a snapshot's StateEnd frame. Returns the first rules version for
   * an older snapshot format, which has no such field.
   */
  public static RuleVersions of(StateEndDecoder end) {
    return end.hotpairRules() == StateEndDecoder.hotpairRulesNullValue()
        ? RuleVersions.FIRST
        : new RuleVersions(end.hotpairRules(), end.serviceRules());
  }
}
