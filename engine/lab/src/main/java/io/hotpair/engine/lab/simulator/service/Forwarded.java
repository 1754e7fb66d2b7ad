package io.hotpair.engine.lab.simulator.service;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * An output that a link carries to another cluster, where it is an operation of {@link SimService}.
 *
 * @param hash the state hash after the operation that published the output.
 * @param hops how many links the output and its causes have entered. A limit ends a cycle.
 * @param previous the hash of the stream's previous output, or 0. Outputs thus form a chain, which
 *     breaks where a link joins two histories.
 * @param madeBy the sequence of the operation that published the output.
 */
public record Forwarded(long hash, long hops, long key, long previous, long madeBy) {
  public static final String STREAM = "forwarded";

  /** The stream's id in the output log. */
  public static final long STREAM_ID = -2;

  static final int LENGTH = 5 * Long.BYTES;

  public static Forwarded decode(DirectBuffer buffer, int offset) {
    return new Forwarded(
        buffer.getLong(offset),
        buffer.getLong(offset + 8),
        buffer.getLong(offset + 16),
        buffer.getLong(offset + 24),
        buffer.getLong(offset + 32));
  }

  void encode(MutableDirectBuffer buffer) {
    buffer.putLong(0, hash);
    buffer.putLong(8, hops);
    buffer.putLong(16, key);
    buffer.putLong(24, previous);
    buffer.putLong(32, madeBy);
  }
}
