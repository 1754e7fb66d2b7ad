package io.hotpair.journal.record;

import java.util.List;
import java.util.stream.Stream;

/**
 * The operations that an operator has skipped. They stay in the journal, but never reach the
 * service. Skips are part of the history, so the table goes wherever the records go (R4).
 * Immutable.
 *
 * @param rows the skips, in ascending order of sequence numbers.
 */
public record SkipTable(List<Skip> rows) {
  /** The number of rows at which no further operation may be skipped. */
  public static final int LIMIT = 10_000;

  /** The table of a history without skips. */
  public static final SkipTable NONE = new SkipTable(List.of());

  /** A skipped record. A record that replaces it after a truncation has another epoch. */
  public record Skip(long epoch, long sequence) {
    /** Returns whether a history contains this record. */
    public boolean isIn(EpochTable history) {
      return sequence <= history.lastSequence() && history.epochOf(sequence) == epoch;
    }

    private int compareWith(long otherEpoch, long otherSequence) {
      return sequence == otherSequence
          ? Long.compare(epoch, otherEpoch)
          : Long.compare(sequence, otherSequence);
    }
  }

  /** Sorts the rows, and removes duplicates. */
  public SkipTable {
    rows =
        rows.stream().distinct().sorted((a, b) -> a.compareWith(b.epoch(), b.sequence())).toList();
  }

  /** Returns whether a record is skipped. Does not allocate. */
  public boolean contains(long epoch, long sequence) {
    int low = 0;
    int high = rows.size() - 1;
    // The last row comes first, because every new record follows it.
    for (int at = high; low <= high; at = (low + high) >>> 1) {
      int order = rows.get(at).compareWith(epoch, sequence);
      if (order == 0) {
        return true;
      } else if (order < 0) {
        low = at + 1;
      } else {
        high = at - 1;
      }
    }
    return false;
  }

  /** Returns a table with additional rows. */
  public SkipTable with(List<Skip> more) {
    return new SkipTable(Stream.concat(rows.stream(), more.stream()).toList());
  }

  /** Returns the skips whose records a history contains. */
  public SkipTable within(EpochTable history) {
    return new SkipTable(rows.stream().filter(skip -> skip.isIn(history)).toList());
  }

  /** Returns the skips that only one of two tables has. */
  public SkipTable differenceFrom(SkipTable other) {
    return new SkipTable(Stream.concat(missingIn(other), other.missingIn(this)).toList());
  }

  private Stream<Skip> missingIn(SkipTable other) {
    return rows.stream().filter(skip -> !other.contains(skip.epoch(), skip.sequence()));
  }
}
