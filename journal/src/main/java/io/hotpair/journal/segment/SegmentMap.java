package io.hotpair.journal.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Maps sequence numbers to segments. A segment holds the records from its first sequence number
 * until the next segment begins. Where segments overlap, the higher ordinal wins. A base segment
 * supersedes all earlier segments. Immutable.
 */
public final class SegmentMap {
  private final List<SegmentId> effective;
  private final List<SegmentId> superseded = new ArrayList<>();
  private final long lastOrdinal;

  public SegmentMap(List<SegmentId> segments) {
    List<SegmentId> descending =
        segments.stream().sorted(Comparator.comparingLong(SegmentId::ordinal).reversed()).toList();
    List<SegmentId> kept = new ArrayList<>();
    long bound = Long.MAX_VALUE;
    boolean isBaseFound = false;
    for (SegmentId segment : descending) {
      if (!isBaseFound && segment.firstSequence() < bound) {
        bound = segment.firstSequence();
        kept.add(segment);
      } else {
        superseded.add(segment);
      }
      isBaseFound |= segment.isBase();
    }
    effective = List.copyOf(kept.reversed());
    lastOrdinal = descending.isEmpty() ? 0 : descending.get(0).ordinal();
  }

  private SegmentMap(List<SegmentId> effective, long lastOrdinal) {
    this.effective = effective;
    this.lastOrdinal = lastOrdinal;
  }

  /** Returns a copy with one more segment, and without the segments that are then superseded. */
  public SegmentMap with(SegmentId segment) {
    assert segment.ordinal() > lastOrdinal : "a new segment wins wherever it overlaps another";
    int kept = segment.isBase() ? 0 : countBeginningUpTo(segment.firstSequence() - 1);
    List<SegmentId> segments = new ArrayList<>(effective.subList(0, kept));
    segments.add(segment);
    return new SegmentMap(List.copyOf(segments), segment.ordinal());
  }

  /** Returns how many segments begin at or before a record. A long history has thousands. */
  private int countBeginningUpTo(long sequence) {
    int low = 0;
    int high = effective.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (effective.get(middle).firstSequence() <= sequence) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns a copy without the given segments. */
  public SegmentMap without(List<SegmentId> segments) {
    List<SegmentId> left = new ArrayList<>(effective);
    left.removeAll(Set.copyOf(segments));
    return new SegmentMap(left);
  }

  /** Returns the oldest segments that contain no record after the given sequence number. */
  public List<SegmentId> segmentsUpTo(long sequence) {
    return effective.stream().takeWhile(segment -> end(segment) <= sequence).toList();
  }

  public boolean isEmpty() {
    return effective.isEmpty();
  }

  /** Returns the segments that are not superseded, in order. */
  public List<SegmentId> effective() {
    return effective;
  }

  /**
   * Returns the superseded segments, oldest first. A segment is superseded if a later segment
   * begins at or before its first record. Remove them in this order, because removing a base
   * segment first would revive older segments.
   */
  public List<SegmentId> superseded() {
    return List.copyOf(superseded.reversed());
  }

  public SegmentId last() {
    return effective.get(effective.size() - 1);
  }

  public long lastOrdinal() {
    return lastOrdinal;
  }

  public long firstSequence() {
    return effective.isEmpty() ? 1 : effective.get(0).firstSequence();
  }

  /** Returns the segment that holds a record, or null if the record precedes the first segment. */
  public SegmentId holding(long sequence) {
    int count = countBeginningUpTo(sequence);
    return count == 0 ? null : effective.get(count - 1);
  }

  /**
   * Returns the last sequence number that a segment may hold, or Long.MAX_VALUE for the last
   * segment.
   */
  public long end(SegmentId segment) {
    int index = countBeginningUpTo(segment.firstSequence()) - 1;
    assert index >= 0 && effective.get(index).equals(segment)
        : "only an effective segment of this map has an end";
    return index == effective.size() - 1
        ? Long.MAX_VALUE
        : effective.get(index + 1).firstSequence() - 1;
  }

  /**
   * Returns the lowest first sequence number among the segments after an ordinal, or Long.MAX_VALUE
   * if there are none.
   */
  public long leastFirstSequenceAfter(long ordinal) {
    long least = Long.MAX_VALUE;
    for (SegmentId segment : effective) {
      if (segment.ordinal() > ordinal) {
        least = Math.min(least, segment.firstSequence());
      }
    }
    return least;
  }
}
