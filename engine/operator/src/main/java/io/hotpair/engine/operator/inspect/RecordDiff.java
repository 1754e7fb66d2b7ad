package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds the first record in which two journals differ. */
public final class RecordDiff {
  private final Path left;
  private final Path right;
  private final ServiceKind service;

  /** Creates a comparison. The service is used to decode the records that differ. */
  public RecordDiff(Path left, Path right, ServiceKind service) {
    this.left = left;
    this.right = right;
    this.service = service;
  }

  /** Compares the journals byte by byte, and calls {@code progress} for each record. */
  public Comparison compare(Consumer<JournalScan> progress) {
    try (JournalScan first = JournalScan.open(left);
        JournalScan second = JournalScan.open(right)) {
      long from = Math.max(first.firstSequence(), second.firstSequence());
      try (JournalScan a = JournalScan.open(left, from);
          JournalScan b = JournalScan.open(right, from)) {
        return compare(a, b, from, progress);
      }
    }
  }

  private Comparison compare(
      JournalScan a, JournalScan b, long from, Consumer<JournalScan> progress) {
    List<Skip> disputed = a.skips().differenceFrom(b.skips()).rows();
    long last = from - 1;
    while (true) {
      boolean hasLeft = a.next();
      boolean hasRight = b.next();
      if (!hasLeft || !hasRight) {
        return atEnd(hasLeft, hasRight, from, last);
      }
      if (a.sequence() != b.sequence()) {
        throw new JournalException(
            "the journals were truncated while they were read. Run this again");
      }
      if (!isSame(a.record(), b.record())) {
        return different(a, b, from, last);
      }
      for (Skip skip : disputed) {
        if (skip.sequence() == a.sequence() && skip.epoch() == a.record().epoch()) {
          return skippedInOne(skip, a, from, last);
        }
      }
      last = a.sequence();
      progress.accept(a);
    }
  }

  private Comparison atEnd(boolean hasLeft, boolean hasRight, long from, long last) {
    String same = same(from, last);
    if (last < from && from > 1) {
      // The journals do not overlap: one was pruned beyond the end of the other.
      return Comparison.different(
          last,
          "nothing was compared: "
              + (hasLeft ? right : left)
              + " ends before record "
              + from
              + ", where the other journal begins");
    }
    if (!hasLeft && !hasRight) {
      return Comparison.equal(last, "equal: " + same);
    }
    return Comparison.prefix(last, same + "; then " + (hasLeft ? left : right) + " continues");
  }

  private static String same(long from, long last) {
    return last < from ? "no common record" : "records " + from + " to " + last + " are the same";
  }

  private Comparison different(JournalScan a, JournalScan b, long from, long last) {
    StringBuilder out = new StringBuilder();
    out.append("record ").append(a.sequence()).append(" differs in ");
    out.append(what(a.record(), b.record()));
    out.append(" (").append(same(from, last)).append(')');
    out.append("\n< ").append(left).append(": ").append(line(left, a));
    out.append("\n> ").append(right).append(": ").append(line(right, b));
    return Comparison.different(last, out.toString());
  }

  private Comparison skippedInOne(Skip skip, JournalScan a, long from, long last) {
    Path skipping = a.skips().rows().contains(skip) ? left : right;
    String finding = "record " + a.sequence() + " is skipped only in " + skipping;
    return Comparison.different(last, finding + " (" + same(from, last) + ")\n" + line(left, a));
  }

  private String line(Path directory, JournalScan scan) {
    try (Senders senders = new Senders(directory, scan)) {
      return new RecordText(service, senders).line(scan.record(), false);
    }
  }

  private static String what(RecordFlyweight a, RecordFlyweight b) {
    if (a.epoch() != b.epoch()) {
      return "its epoch: " + a.epoch() + " and " + b.epoch();
    }
    if (a.kind() != b.kind()) {
      return "its kind";
    }
    if (a.timestampNs() != b.timestampNs()) {
      return "its timestamp";
    }
    if (a.sessionId() != b.sessionId() || a.clientSequence() != b.clientSequence()) {
      return "its session or client sequence";
    }
    return "its payload";
  }

  private static boolean isSame(RecordFlyweight a, RecordFlyweight b) {
    return new UnsafeBuffer(a.buffer(), a.offset(), a.length())
        .equals(new UnsafeBuffer(b.buffer(), b.offset(), b.length()));
  }
}
