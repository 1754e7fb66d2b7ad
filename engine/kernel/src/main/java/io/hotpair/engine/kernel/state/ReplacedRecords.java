package io.hotpair.engine.kernel.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The records whose results an operator has replaced, by accepting a replay. Their outputs have
 * numbers that subscribers know from other outputs, so they are never served (O11). Immutable.
 *
 * @param ranges oldest first.
 */
public record ReplacedRecords(List<Range> ranges) {
  static final ReplacedRecords NONE = new ReplacedRecords(List.of());

  /** Beyond this number, the two oldest ranges become one (L3). */
  static final int MAX_RANGES = 16;

  /** The first and the last record of one acceptance. */
  public record Range(long first, long last) {
    public boolean contains(long sequence) {
      return first <= sequence && sequence <= last;
    }
  }

  ReplacedRecords with(long first, long last) {
    List<Range> next = new ArrayList<>(ranges);
    next.add(new Range(first, last));
    if (next.size() > MAX_RANGES) {
      Range oldest = next.removeFirst();
      Range second = next.removeFirst();
      next.addFirst(new Range(Math.min(oldest.first(), second.first()), second.last()));
    }
    return new ReplacedRecords(List.copyOf(next));
  }

  public boolean contains(long sequence) {
    for (int i = 0; i < ranges.size(); i++) { // an iterator would be allocated for each output
      if (ranges.get(i).contains(sequence)) {
        return true;
      }
    }
    return false;
  }
}
