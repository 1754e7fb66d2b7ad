package io.hotpair.engine.backup;

/**
 * A range of sequence numbers.
 *
 * @param first the first sequence number, inclusive.
 * @param last the last sequence number, inclusive.
 */
public record SequenceRange(long first, long last) {
  @Override
  public String toString() {
    return first + " to " + last;
  }
}
