package io.hotpair.engine.flow;

import io.hotpair.engine.service.Sender;

/** A query for a test, and its sender. */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record Query(Sender sender, byte[] bytes) {
  /** Precedes a query's length in a file of operations. */
  public static final int MARKER = -3;
}
