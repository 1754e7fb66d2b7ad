package io.hotpair.journal.segment;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment.
 *
 * @param ordinal the segment's number, starting at 1. Where segments overlap, the higher ordinal
 *     wins.
 * @param epoch the epoch of the record that precedes the segment, or 0 if there is none.
 * @param firstSequence the sequence number of the segment's first record.
 * @param isBase true if the journal begins with this segment, regardless of lower ordinals. A
 *     snapshot covers the earlier records.
 * @param name the directory name as found on disk. A name that was written under another locale may
 *     contain non-ASCII digits.
 */
public record SegmentId(long ordinal, long epoch, long firstSequence, boolean isBase, String name) {
  private static final String BASE = "-base";
  private static final Pattern NAME =
      Pattern.compile("(\\p{Nd}{8,18})-e(\\p{Nd}{1,18})-s(\\p{Nd}{1,18})(" + BASE + ")?");

  public SegmentId(long ordinal, long epoch, long firstSequence, boolean isBase) {
    this(
        ordinal,
        epoch,
        firstSequence,
        isBase,
        String.format(
            Locale.ROOT, "%08d-e%d-s%d%s", ordinal, epoch, firstSequence, isBase ? BASE : ""));
  }

  /** Parses a directory name. Returns null if it is not the name of a segment. */
  public static SegmentId parse(String name) {
    Matcher matcher = NAME.matcher(name);
    if (!matcher.matches()) {
      return null;
    }
    return new SegmentId(
        Long.parseLong(matcher.group(1)),
        Long.parseLong(matcher.group(2)),
        Long.parseLong(matcher.group(3)),
        matcher.group(4) != null,
        name);
  }

  @Override
  public String toString() {
    return name;
  }
}
