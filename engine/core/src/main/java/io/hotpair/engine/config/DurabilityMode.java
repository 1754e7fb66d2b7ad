package io.hotpair.engine.config;

/** When a node fsyncs its journal before it acknowledges a record ({@code hotpair.durability}). */
public enum DurabilityMode {
  /**
   * Never. An acknowledged operation survives the loss of one host, but not a power failure of
   * both.
   */
  MAPPED,
  /** While the primary has no hot standby. */
  FORCED_WHEN_ALONE,
  /** Always. */
  FORCED
}
