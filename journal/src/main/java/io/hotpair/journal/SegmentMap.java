package io.hotpair.journal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Maps sequence numbers to segments. A segment holds the records from its first sequence number
 * until the next segment begins. Where segments overlap, the higher ordinal wins. A base segment
 * supersedes all earlier segments. Immutable.
 */
final class SegmentMap {
  private final List<SegmentId> effective = new ArrayList<>();
  private final List<SegmentId> superseded = new ArrayList<>();
  private final long lastOrdinal;

  SegmentMap(List<SegmentId> segments) {
    List<SegmentId> descending =
        segments.stream().sorted(Comparator.comparingLong(SegmentId::ordinal).reversed()).toList();
    long bound = Long.MAX_VALUE;
    boolean isBaseFound = false;
    for (SegmentId segment : descending) {
      if (!isBaseFound && segment.firstSequence() < bound) {
        bound = segment.firstSequence();
        effective.add(0, segment);
      } else {
        superseded.add(0, segment);
      }
      isBaseFound |= segment.isBase();
    }
    lastOrdinal = descending.isEmpty() ? 0 : descending.get(0).ordinal();
  }

  /** Returns a copy with one more segment, and without the segments that are then superseded. */
  SegmentMap with(SegmentId segment) {
    List<SegmentId> segments = new ArrayList<>(effective);
    segments.add(segment);
    return new SegmentMap(new SegmentMap(segments).effective);
  }

  /** Returns a copy without the given segments. */
  SegmentMap without(List<SegmentId> segments) {
    List<SegmentId> left = new ArrayList<>(effective);
    left.removeAll(segments);
    return new SegmentMap(left);
  }

  /** Returns the oldest segments that contain no record after the given sequence number. */
  List<SegmentId> segmentsUpTo(long sequence) {
    return effective.stream().filter(segment -> end(segment) <= sequence).toList();
  }

  boolean isEmpty() {
    return effective.isEmpty();
  }

  /** Returns the segments that are not superseded, in order. */
  List<SegmentId> effective() {
    return List.copyOf(effective);
  }

  /**
   * Returns the superseded segments, oldest first. A segment is superseded if a later segment
   * begins at or before its first record. Remove them in this order, because removing a base
   * segment first would revive older segments.
   */
  List<SegmentId> superseded() {
    return List.copyOf(superseded);
  }

  SegmentId last() {
    return effective.get(effective.size() - 1);
  }

  long lastOrdinal() {
    return lastOrdinal;
  }

  long firstSequence() {
    return effective.isEmpty() ? 1 : effective.get(0).firstSequence();
  }

  /** Returns the segment that holds a record, or null if the record precedes the first segment. */
  SegmentId holding(long sequence) {
    for (int i = effective.size() - 1; i >= 0; i--) {
      if (effective.get(i).firstSequence() <= sequence) {
        return effective.get(i);
      }
    }
    return null;
  }

  /**
   * Returns the last sequence number that a segment may hold, or Long.MAX_VALUE for the last
   * segment.
   */
  long end(SegmentId segment) {
    int index = effective.indexOf(segment);
    return index == effective.size() - 1
        ? Long.MAX_VALUE
        : effective.get(index + 1).firstSequence() - 1;
  }

  /**
   * Returns the lowest first sequence number among the segments after an ordinal, or Long.MAX_VALUE
   * if there are none.
   */
  long leastFirstSequenceAfter(long ordinal) {
    long least = Long.MAX_VALUE;
    for (SegmentId segment : effective) {
      if (segment.ordinal() > ordinal) {
        least = Math.min(least, segment.firstSequence());
      }
    }
    return least;
  }
}
