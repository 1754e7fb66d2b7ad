package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.Recipients;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import java.util.Locale;
import org.agrona.DirectBuffer;

/** Counts outputs, and hashes their content and order. Allocation-free and not thread-safe. */
class OutputTally implements Recipients {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final ExecutionDecoder execution = new ExecutionDecoder();
  private long ownerCount;
  private long ownerHash;
  private long subscriberCount;
  private long subscriberHash;
  private long fills;

  @Override
  public void toOwner(DirectBuffer buffer, int offset, int length) {
    ownerCount++;
    ownerHash = hash(ownerHash, buffer, offset, length);
  }

  @Override
  public void toSubscriber(DirectBuffer buffer, int offset, int length) {
    subscriberCount++;
    subscriberHash = hash(subscriberHash, buffer, offset, length);
    fills += execution.wrapAndApplyHeader(buffer, offset, header).fills().count();
  }

  private static long hash(long previous, DirectBuffer buffer, int offset, int length) {
    long hash = mix(previous, length);
    int i = 0;
    for (; i + Long.BYTES <= length; i += Long.BYTES) {
      hash = mix(hash, buffer.getLong(offset + i));
    }
    for (; i < length; i++) {
      hash = mix(hash, buffer.getByte(offset + i));
    }
    return hash;
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft((hash ^ value) * MULTIPLIER, Integer.SIZE);
  }

  /** Returns the number of outputs for both recipients. */
  final long count() {
    return ownerCount + subscriberCount;
  }

  final long subscriberCount() {
    return subscriberCount;
  }

  /** Returns the number of fills that the subscriber's outputs list. */
  final long fills() {
    return fills;
  }

  /** Returns whether both tallies have seen the same outputs in the same order. */
  final boolean matches(OutputTally other) {
    return count() == other.count()
        && ownerHash == other.ownerHash
        && subscriberHash == other.subscriberHash;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%,d for the owner and %,d for the subscriber", ownerCount, subscriberCount);
  }
}
