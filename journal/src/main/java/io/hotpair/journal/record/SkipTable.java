package io.hotpair.journal.record;

import java.util.List;
import java.util.stream.Stream;

/**
 * The calls to the service that an operator has skipped. Their records stay in the journal. Skips
 * are part of the history, so the table goes wherever the records go (R4). Immutable.
 *
 * @param rows the skips, in ascending order of sequence numbers.
 */
public record SkipTable(List<Skip> rows) {
  /** The number of rows at which no further operation may be skipped. */
  public static final int LIMIT = 10_000;

  /** The table of a history without skips. */
  public static final SkipTable NONE = new SkipTable(List.of());

  /**
   * A skipped call. A record that replaces this one after a truncation has another epoch.
   *
   * @param call the number of the call among those that the record causes, from 0. Most records
   *     cause one. Further calls report a skip, or the sessions that the service has closed.
   */
  public record Skip(long epoch, long sequence, int call) {
    /** Creates the skip of a record's first call. */
    public Skip(long epoch, long sequence) {
      this(epoch, sequence, 0);
    }

    /** Reads the words of {@link #line}. */
    public static Skip parse(String[] words) {
      if (words.length < 3 || words.length > 4) {
        throw new IllegalArgumentException("a skip has " + words.length + " words");
      }
      int call = words.length == 3 ? 0 : Integer.parseInt(words[3]);
      return new Skip(Long.parseLong(words[1]), Long.parseLong(words[2]), call);
    }

    /** Returns the line that stores this skip. */
    public String line() {
      return "skip " + epoch + " " + sequence + (call == 0 ? "" : " " + call) + "\n";
    }

    /** Returns whether a history contains this record. */
    public boolean isIn(EpochTable history) {
      return sequence <= history.lastSequence() && history.epochOf(sequence) == epoch;
    }

    private int compareWith(long otherEpoch, long otherSequence, int otherCall) {
      if (sequence != otherSequence) {
        return Long.compare(sequence, otherSequence);
      }
      return epoch == otherEpoch
          ? Integer.compare(call, otherCall)
          : Long.compare(epoch, otherEpoch);
    }
  }

  /** Sorts the rows, and removes duplicates. */
  public SkipTable {
    rows =
        rows.stream()
            .distinct()
            .sorted((a, b) -> a.compareWith(b.epoch(), b.sequence(), b.call()))
            .toList();
  }

  /** Returns whether a record's first call is skipped. Does not allocate. */
  public boolean contains(long epoch, long sequence) {
    return contains(epoch, sequence, 0);
  }

  /** Returns whether a call is skipped. Does not allocate. */
  public boolean contains(long epoch, long sequence, int call) {
    int low = 0;
    int high = rows.size() - 1;
    // The last row comes first, because every new record follows it.
    for (int at = high; low <= high; at = (low + high) >>> 1) {
      int order = rows.get(at).compareWith(epoch, sequence, call);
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
    return rows.stream()
        .filter(skip -> !other.contains(skip.epoch(), skip.sequence(), skip.call()));
  }
}
