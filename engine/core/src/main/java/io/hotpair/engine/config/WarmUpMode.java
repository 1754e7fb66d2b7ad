package io.hotpair.engine.config;

import org.jspecify.annotations.NullMarked;

/** What a node warms up after it has started ({@code hotpair.warm.up}). */
@NullMarked
public enum WarmUpMode {
  /**
   * The failover code and the whole data path. The data path includes scratch instances of the
   * service.
   */
  FULL,

  /** The failover code only. No instance of the service takes part. */
  FAILOVER,

  /** Nothing. The node reports that it is warm at once. */
  OFF
}
