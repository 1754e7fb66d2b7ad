package io.hotpair.engine.backup;

import org.jspecify.annotations.NullMarked;

/**
 * Consecutive sequence numbers.
 *
 * @param first the first one.
 * @param last the last one, inclusive.
 */
@NullMarked
public record SequenceRange(long first, long last) {
  @Override
  public String toString() {
    return first + " to " + last;
  }
}
