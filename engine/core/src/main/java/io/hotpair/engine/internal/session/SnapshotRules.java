package io.hotpair.engine.internal.session;

import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.state.sbe.StateEndDecoder;

/** The rules that were in force where a snapshot was taken. */
public final class SnapshotRules {
  private SnapshotRules() {}

  /**
   * Reads them from the frame behind the sessions and timers; that of an older format says nothing
   * of rules.
   */
  public static RuleVersions of(StateEndDecoder end) {
    return end.hotpairRules() == StateEndDecoder.hotpairRulesNullValue()
        ? RuleVersions.FIRST
        : new RuleVersions(end.hotpairRules(), end.serviceRules());
  }
}
