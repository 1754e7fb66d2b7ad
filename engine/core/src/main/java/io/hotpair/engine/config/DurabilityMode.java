package io.hotpair.engine.config;

/**
 * Determines when a node fsyncs its journal before acknowledging a record ({@code
 * hotpair.durability}).
 */
public enum DurabilityMode {
  /**
   * Never waits for an fsync. An acknowledged operation survives the loss of one host, but may be
   * lost if both hosts lose power.
   */
  MAPPED,
  /** Answers from memory, and waits for an fsync only while the primary has no hot standby. */
  FORCED_WHEN_ALONE,
  /** Always waits for an fsync. This is the default. */
  FORCED
}
