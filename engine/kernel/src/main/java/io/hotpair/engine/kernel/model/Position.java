package io.hotpair.engine.kernel.model;

/** Identifies a journal record by epoch and sequence number. Sequence number 0 means no record. */
public record Position(long epoch, long sequence) implements Comparable<Position> {
  /** The position before the first record. */
  public static final Position START = new Position(0, 0);

  /**
   * Orders by epoch, then by sequence number. Of two divergent histories, the one with the later
   * epoch is the surviving history.
   */
  @Override
  public int compareTo(Position other) {
    int byEpoch = Long.compare(epoch, other.epoch);
    return byEpoch != 0 ? byEpoch : Long.compare(sequence, other.sequence);
  }

  @Override
  public String toString() {
    return "epoch " + epoch + ", sequence " + sequence;
  }
}
