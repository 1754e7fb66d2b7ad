package io.hotpair.engine.shadow;

import io.hotpair.engine.check.Effects;
import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalScan;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Applies a node's committed records to two builds of its service, and compares what they make of
 * each. It follows the node as fast as it can, and nobody waits for it. One thread.
 */
public final class Shadow implements AutoCloseable {
  private static final int LONGEST_TEXT = 300;

  /** As often as nodes compare their states, if nobody says otherwise. */
  private static final long DIGEST_INTERVAL = 1_000;

  private final Plan plan;
  private final PrintWriter out;
  private final ServiceCodec codec;
  private final Figures figures;
  private JournalScan scan;
  private TriedBuild present;
  private TriedBuild next;
  private long sequence;
  private long differences;

  /**
   * What is compared.
   *
   * @param directory of a node, which may be running.
   * @param present build that the pair has.
   * @param next build that is tried.
   * @param sessionWindow that the pair has.
   * @param rules of the service that the next build goes by; -1 for those that the journal says.
   * @param committed the last record that counts; asked again and again.
   * @param pacer has it rest between records.
   */
  public record Plan(
      Path directory,
      ServiceKind present,
      ServiceKind next,
      int sessionWindow,
      int rules,
      LongSupplier committed,
      Pacer pacer) {}

  /** Starts both builds from the newest snapshot of the node, or else from its first record. */
  public Shadow(Plan plan, PrintWriter out) {
    this.plan = plan;
    this.out = out;
    codec = plan.present().newCodec();
    figures = new Figures(codec);
    begin();
  }

  private void begin() {
    long committed = plan.committed().getAsLong();
    present =
        new TriedBuild(plan.present().newService(), plan.sessionWindow(), TriedBuild.RECORDED);
    next = new TriedBuild(plan.next().newService(), plan.sessionWindow(), plan.rules());
    SnapshotFile snapshot = newestSnapshot(committed);
    long before = sequence;
    sequence = snapshot == null ? 0 : snapshot.sequence();
    scan = JournalScan.open(plan.directory(), sequence + 1);
    if (scan.firstSequence() > sequence + 1) {
      throw new CommandException(
          plan.directory()
              + " begins with record "
              + scan.firstSequence()
              + " and has no snapshot of the earlier records, so it cannot be replayed");
    }
    if (snapshot != null) {
      present.restore(snapshot, scan.clusterName());
      restoreNext(snapshot);
    }
    String from = snapshot == null ? "record 1" : "the snapshot of record " + sequence;
    out.println("both builds begin with " + from + passedOver(before));
    out.flush();
  }

  private String passedOver(long before) {
    return before > 0 && sequence > before
        ? String.format(Locale.ROOT, "; %,d records were skipped", sequence - before)
        : "";
  }

  private SnapshotFile newestSnapshot(long committed) {
    for (SnapshotStore.Entry entry : new SnapshotStore(plan.directory()).list()) {
      SnapshotFile file =
          entry.sequence() <= committed
              ? SnapshotFile.ifWhole(entry.path(), (path, why) -> {})
              : null;
      if (file != null) {
        return file;
      }
    }
    return null;
  }

  private void restoreNext(SnapshotFile snapshot) {
    try {
      next.restore(snapshot, scan.clusterName());
    } catch (RuntimeException e) {
      throw new CommandException(
          "the new build cannot read the cluster's snapshot "
              + snapshot.path()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  /**
   * Applies so many records at the most; returns how many there were, 0 if it has come as far as
   * the node.
   */
  public int run(int limit) {
    long committed = plan.committed().getAsLong();
    int count = 0;
    while (count < limit && sequence < committed && readNext()) {
      apply(scan.record());
      count++;
      plan.pacer().onWork();
    }
    return count;
  }

  private boolean readNext() {
    try {
      return scan.next();
    } catch (JournalException e) {
      scan.close();
      scan = JournalScan.open(plan.directory(), sequence + 1);
      if (scan.firstSequence() > sequence + 1) {
        scan.close(); // pruned before it was read
        begin();
      }
      return scan.next(); // a cut took nothing that was committed; what is damaged stays so
    }
  }

  private void apply(RecordFlyweight record) {
    sequence = record.sequence();
    if (sequence % 2 == 0) { // the second finds the record in the cache
      apply(present, "present", record);
      apply(next, "new", record);
    } else {
      apply(next, "new", record);
      apply(present, "present", record);
    }
    boolean isDifferent = !present.effects().isSameAs(next.effects());
    if (record.kind() == RecordKind.OPERATION) {
      figures.add(record, present, next, isDifferent);
    }
    if (isDifferent) {
      onDifference(record);
    } else if (sequence % DIGEST_INTERVAL == 0 && differences == 0) {
      compareStates();
    }
  }

  private void apply(TriedBuild build, String name, RecordFlyweight record) {
    try {
      build.apply(record);
    } catch (RuntimeException | LinkageError e) {
      throw new CommandException(
          "the " + name + " build throws at " + describe(record) + ": " + e, e);
    }
  }

  private void onDifference(RecordFlyweight record) {
    differences++;
    if (differences > 1) {
      return; // the others are counted: they may follow from the first
    }
    out.println("first difference: " + describe(record));
    Effects one = present.effects();
    Effects other = next.effects();
    String[] texts =
        Arrays.equals(one.answer(), other.answer())
            ? Effects.firstDifferentOutput(one.said(), other.said(), codec)
            : new String[] {describeAnswer(one), describeAnswer(other)};
    out.println("    < " + shortened(texts[0]));
    out.println("    > " + shortened(texts[1]));
    out.flush();
  }

  private void compareStates() {
    if (present.digest() != next.digest()) {
      differences++;
      out.printf(
          Locale.ROOT,
          "the states differ at record %,d, although no answer or output did. The cause is in the"
              + " last %,d records%n",
          sequence,
          DIGEST_INTERVAL);
      out.flush();
    }
  }

  private String describe(RecordFlyweight record) {
    StringBuilder text = new StringBuilder("record ").append(record.sequence()).append(", ");
    if (record.kind() == RecordKind.OPERATION) {
      int length = LinkSession.operationLength(record.sessionId(), record.payloadLength());
      text.append("operation ");
      codec.describeOperation(record.buffer(), record.payloadOffset(), length, text);
    } else {
      text.append(record.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
    return shortened(text.toString());
  }

  private String describeAnswer(Effects effects) {
    return "answer " + Effects.describe(effects.answer(), codec);
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "…";
  }

  /** How many records it is behind the node. */
  public long behind() {
    return Math.max(0, plan.committed().getAsLong() - sequence);
  }

  /** The last record that both builds have applied. */
  public long sequence() {
    return sequence;
  }

  /**
   * Records of which the builds made something else, and once for a state that differs otherwise.
   */
  public long differences() {
    return differences;
  }

  /** Says what was found so far, kind by kind. */
  public void report() {
    figures.print(out);
    out.printf(
        Locale.ROOT,
        "up to record %,d: %s%n",
        sequence,
        differences == 0
            ? "nothing differs"
            : String.format(Locale.ROOT, "%,d differences", differences));
    out.flush();
  }

  @Override
  public void close() {
    scan.close();
  }
}
