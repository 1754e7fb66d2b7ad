package io.hotpair.engine.operator.shadow;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.segment.RewriteDrafts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Applies a node's committed records to two builds of a service, and compares the results. The
 * shadow reads as fast as it can, and the cluster never waits for it. Not thread-safe.
 */
public final class Shadow implements AutoCloseable {
  private static final int LONGEST_TEXT = 300;

  /**
   * The number of records between state comparisons. It matches the nodes' default digest interval.
   */
  private static final long DIGEST_INTERVAL = 1_000;

  private final Plan plan;
  private final PrintWriter out;
  private final ServiceCodec codec;
  private final OperationStats stats;
  private JournalScan scan;
  private SkipTable skips = SkipTable.NONE;
  private ShadowBuild present;
  private ShadowBuild next;
  private long sequence;
  private long differences;

  /**
   * The parameters of a comparison.
   *
   * @param directory the directory of a node, which may be running
   * @param present the build that the cluster runs
   * @param next the build under test
   * @param sessionWindow the cluster's session window
   * @param rules the service version for the build under test, or -1 to use the version in the
   *     journal
   * @param committed supplies the last committed record, and is called repeatedly
   * @param pacer limits CPU use by pausing between records
   */
  public record Plan(
      Path directory,
      ServiceKind present,
      ServiceKind next,
      int sessionWindow,
      int rules,
      LongSupplier committed,
      Pacer pacer) {}

  /**
   * Starts both builds from the node's newest snapshot, or from record 1 if there is no snapshot.
   */
  public Shadow(Plan plan, PrintWriter out) {
    this.plan = plan;
    this.out = out;
    codec = plan.present().newCodec();
    stats = new OperationStats(codec, plan.present().flow() != FlowKind.RECORDED);
    begin();
  }

  private void begin() {
    long committed = plan.committed().getAsLong();
    present =
        new ShadowBuild(
            plan.present().newService(), plan.sessionWindow(), ShadowBuild.RECORDED, () -> skips);
    next =
        new ShadowBuild(plan.next().newService(), plan.sessionWindow(), plan.rules(), () -> skips);
    SnapshotFile snapshot = newestSnapshot(committed);
    long before = sequence;
    sequence = snapshot == null ? 0 : snapshot.sequence();
    scan = JournalScan.open(plan.directory(), sequence + 1);
    if (scan.firstSequence() > sequence + 1) {
      if (before > 0) {
        throw new CommandException(
            "the node pruned record "
                + (before + 1)
                + " before it was compared. Run this again, or replay a backup with --from");
      }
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
              ? SnapshotFile.verifyOrSkip(entry.path(), (path, why) -> {})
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
   * Applies at most {@code limit} records, and returns the number applied. Returns 0 if the shadow
   * has caught up with the node.
   */
  public int run(int limit) {
    long committed = plan.committed().getAsLong();
    if (sequence < committed) {
      skips = scan.skips(); // an operator may have added a skip since the last call
    }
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
      RewriteDrafts.await(plan.directory());
      scan = JournalScan.open(plan.directory(), sequence + 1);
      if (scan.firstSequence() > sequence + 1) {
        scan.close(); // The next record was pruned before it could be read.
        discardBuilds();
        begin();
      }
      // Retry once. A truncation removes no committed record, and real corruption fails again.
      return scan.next();
    }
  }

  private void apply(RecordFlyweight record) {
    sequence = record.sequence();
    // Alternate the order, because the second build finds the record in the CPU cache.
    if (sequence % 2 == 0) {
      apply(present, "present", record);
      apply(next, "new", record);
    } else {
      apply(next, "new", record);
      apply(present, "present", record);
    }
    boolean isDifferent = !present.effects().isSameAs(next.effects());
    if (record.kind() == RecordKind.OPERATION) {
      stats.add(record, present, next, isDifferent);
    }
    if (isDifferent) {
      onDifference(record);
    } else if (sequence % DIGEST_INTERVAL == 0 && differences == 0) {
      compareStates();
    }
  }

  private void apply(ShadowBuild build, String name, RecordFlyweight record) {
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
      return; // Only count later differences, because the first difference may have caused them.
    }
    out.println("first difference: " + describe(record));
    Effects one = present.effects();
    Effects other = next.effects();
    String[] texts =
        Arrays.equals(one.answer(), other.answer())
            ? Effects.firstDifferentOutput(one.outputs(), other.outputs(), codec)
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
    Session session = present.session(record.sessionId());
    return shortened(text.toString()) + (session == null ? "" : " from " + session.sender());
  }

  private String describeAnswer(Effects effects) {
    return "answer " + Effects.describe(effects.answer(), codec);
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "…";
  }

  /** Returns the number of records by which the shadow lags the node. */
  public long behind() {
    return Math.max(0, plan.committed().getAsLong() - sequence);
  }

  /** Returns the last record that both builds have applied. */
  public long sequence() {
    return sequence;
  }

  /**
   * Returns the number of records for which the two builds gave different results. If only the
   * builds' states differ, that counts as one difference.
   */
  public long differences() {
    return differences;
  }

  /** Prints the results so far, by kind of operation. */
  public void report() {
    stats.print(out);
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
    discardBuilds();
    scan.close();
  }

  private void discardBuilds() {
    Stream.of(present, next).filter(Objects::nonNull).forEach(ShadowBuild::discard);
    present = null;
    next = null;
  }
}
