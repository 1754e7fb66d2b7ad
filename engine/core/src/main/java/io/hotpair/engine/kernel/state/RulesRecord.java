package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.journal.sbe.RulesDecoder;
import org.agrona.DirectBuffer;

/** Decodes a RULES record. Such records are very rare, so the methods may allocate. */
public final class RulesRecord {
  private RulesRecord() {}

  /** Returns the rules version that takes effect with the record. */
  public static RuleVersions next(DirectBuffer buffer, int payloadOffset) {
    RulesDecoder rules = decoder(buffer, payloadOffset);
    return new RuleVersions(rules.hotpair(), rules.service());
  }

  /** Returns the rules version that was in effect before the record. */
  public static RuleVersions former(DirectBuffer buffer, int payloadOffset) {
    RulesDecoder rules = decoder(buffer, payloadOffset);
    return new RuleVersions(rules.formerHotpair(), rules.formerService());
  }

  private static RulesDecoder decoder(DirectBuffer buffer, int payloadOffset) {
    return new RulesDecoder()
        .wrap(buffer, payloadOffset, RulesDecoder.BLOCK_LENGTH, RulesDecoder.SCHEMA_VERSION);
  }
}
