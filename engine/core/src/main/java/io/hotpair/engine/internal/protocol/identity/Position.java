package io.hotpair.engine.internal.protocol.identity;

/** The record at which a journal ends, or a part of it; sequence 0 for none. */
public record Position(long epoch, long sequence) implements Comparable<Position> {
  /** Before the first record. */
  public static final Position START = new Position(0, 0);

  /** By epoch, then by sequence: of two histories the later epoch's is the one that went on. */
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
