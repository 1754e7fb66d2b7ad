package io.hotpair.engine.operator.shadow;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.HeapGuard;
import io.hotpair.engine.internal.snapshot.JournalSource;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.Retention;
import io.hotpair.engine.internal.snapshot.SnapshotEvents;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotProof;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.snapshot.Snapshotter;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.process.loading.ServiceJar;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.segment.RewriteDrafts;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hotpair shadow} on a recorded journal. */
class ShadowCommandTest {
  private static final Path SOURCE =
      TestFiles.HOME.resolve("docs/tally/src/main/java/tally/TallyService.java");
  private static final int COUNT = 3_000;

  @TempDir private Path directory;

  private Path recordTally() {
    Path journal = directory.resolve("journal");
    UnsafeBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);
    try (JournalMaker maker = JournalMaker.open(journal, 0)) {
      maker.epoch().rules(ReplicatedState.RULES, 1).session(7);
      for (int i = 1; i <= COUNT; i++) {
        number.putLong(0, i);
        maker.operation(7, i, number, Long.BYTES);
      }
    }
    return journal;
  }

  /** Takes a snapshot of the tally at a record. */
  private void snapshot(String jar, long sequence) {
    Path journal = directory.resolve("journal");
    SnapshotStore store = new SnapshotStore(journal);
    store.prepare();
    try (JournalMaker maker = JournalMaker.open(journal, 0)) {
      var subject =
          new Snapshotter.Subject(
              ServiceKind.of(ServiceJar.TALLY, jar)::newService, "test", 64, true);
      SnapshotEvents events = SnapshotEvents.NONE;
      new SnapshotManager(
              new Snapshotter(
                  store,
                  new Recorded(maker.journal(), sequence),
                  subject,
                  Pacer.none(),
                  new HeapGuard(JvmHeap.INSTANCE, 0),
                  new SnapshotProof(store, events, () -> 0)),
              new Retention(store, maker.journal(), 1, () -> 0, Pacer.none(), events),
              new SnapshotSchedule(sequence, 0, 0, 0, 1),
              () -> 1,
              events,
              () -> 0)
          .work();
      assertEquals(sequence, store.newest().sequence());
    }
  }

  /** A source that treats the journal as committed up to a record. */
  private record Recorded(ChronicleJournal journal, long committed) implements JournalSource {

    @Override
    public long digest(long sequence) {
      return NO_DIGEST;
    }

    @Override
    public RuleVersions rules() {
      return RuleVersions.FIRST;
    }

    @Override
    public void forceUpTo(long sequence) {
      journal.forceUpTo(sequence);
    }
  }

  /** Builds the sample with replacements: each text is followed by what replaces it. */
  private String changed(String... edits) throws IOException {
    String source = Files.readString(SOURCE);
    for (int i = 0; i < edits.length; i += 2) {
      assertTrue(source.contains(edits[i]), "the sample has changed: " + edits[i]);
      source = source.replace(edits[i], edits[i + 1]);
    }
    Path place = Files.createTempDirectory(directory, "changed");
    return ServiceJar.of(place, Files.writeString(place.resolve("TallyService.java"), source))
        .toString();
  }

  private CommandRun shadow(String... options) throws IOException {
    return CommandRun.of(List.of("shadow", "--from=" + directory.resolve("journal")), options);
  }

  private void recordOrders(int rules) {
    try (JournalMaker maker = JournalMaker.open(directory.resolve("journal"), 0);
        OperationSource orders = FlowSources.generatedOrders(1, COUNT)) {
      maker.epoch().rules(ReplicatedState.RULES, rules).session(1);
      maker.operations(1, 1, orders::next);
    }
  }

  @Test
  void shouldListWhatNewerRulesWillChange() throws IOException {
    recordOrders(1);
    CommandRun run = shadow("--service=orderbook", "--rules=2");
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.out().contains("    < none"), "rules 1 have no outputs: " + run.out());
    assertTrue(run.out().contains("    > stream "), run.out());
  }

  @Test
  void shouldFindNothingBetweenABuildAndItself() throws IOException {
    recordOrders(new OrderBookService().rulesVersion());
    CommandRun run = shadow("--service=orderbook");
    assertEquals(0, run.exitCode(), run.toString());
    assertTrue(run.out().contains("up to record 3,003: nothing differs"), run.out());
  }

  @Test
  void shouldNameTheFirstOperationWhoseResultDiffers() throws IOException {
    recordTally();
    String present = "--against=" + ServiceJar.tally(directory);
    String jar = "--jar=" + changed("tally += ", "tally += tally == 3 ? 1 : ");
    CommandRun run = shadow("--service=" + ServiceJar.TALLY, present, jar);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.out().contains("first difference: record 6, operation "), run.out());
    assertTrue(run.out().contains(" from session 7\n"), run.out());
    assertTrue(run.out().contains("2,998 differences"), run.out());
  }

  @Test
  void shouldPassASkippedOperationToNeitherBuild() throws IOException {
    try (JournalMaker maker = JournalMaker.open(recordTally(), 0)) {
      maker.journal().storeSkips(new SkipTable(List.of(new Skip(1, 6))));
    }
    String present = "--against=" + ServiceJar.tally(directory);
    String jar = "--jar=" + changed("tally += ", "tally += operation.sequence() == 6 ? 1 : ");

    CommandRun run = shadow("--service=" + ServiceJar.TALLY, present, jar);

    assertEquals(0, run.exitCode(), run.toString());
  }

  /** Orders at the same price must match oldest first. The new build matches the newest first. */
  @Test
  @Tag("slow")
  void shouldDetectAChangeOfTimePriority() throws IOException {
    recordOrders(new OrderBookService().rulesVersion());
    String append =
        """
              orders.next(tail, order);
              orders.previous(order, tail);
              ends(level, head(level), order);
        """;
    String prepend =
        """
              orders.next(order, head(level));
              orders.previous(head(level), order);
              ends(level, order, tail);
        """;
    String present = "--against=" + ServiceJar.orderBook(directory, "Levels.java", "", "");
    String jar = "--jar=" + ServiceJar.orderBook(directory, "Levels.java", append, prepend);
    CommandRun run = shadow("--service=" + ServiceJar.ORDER_BOOK, present, jar);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.out().contains("first difference: record 100, operation "), run.out());
    // Orders 41 and 62 rest at the price at which that operation trades.
    assertTrue(run.out().matches("(?s).*    < answer \\S*2900000000000000.*"), run.out());
    assertTrue(run.out().matches("(?s).*    > answer \\S*3e00000000000000.*"), run.out());
  }

  @Test
  void shouldFindWhatTheNewBuildDoesNotTakeFromASnapshot() throws IOException {
    recordTally();
    String jar = changed("return tally;", "return 0;"); // a digest would show it at the restore
    snapshot(jar, 1_000);
    String forgetful =
        changed(
            "return tally;",
            "return 0;",
            "(buffer, offset, length) -> tally = ",
            "(buffer, offset, n) -> ");
    CommandRun run =
        shadow("--service=" + ServiceJar.TALLY, "--against=" + jar, "--jar=" + forgetful);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.out().contains("both builds begin with the snapshot of record 1000"), run.out());
    assertTrue(run.out().contains("first difference: record 1001, operation "), run.out());
  }

  @Test
  @Tag("slow")
  void shouldReportWhereTheNewBuildWouldStopTheReplicas() throws IOException {
    recordTally();
    String present = "--against=" + ServiceJar.tally(directory);
    String jar = "--jar=" + changed("tally += ", "tally += 1 / (tally - 6) * 0 + ");
    CommandRun run = shadow("--service=" + ServiceJar.TALLY, present, jar);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.err().contains("the new build throws at record 7, operation "), run.err());
  }

  @Test
  void shouldContinueAfterTheNodeTruncatesUncommittedRecords() throws IOException {
    Path journal = directory.resolve("journal");
    ServiceKind tally = ServiceKind.of(ServiceJar.TALLY, ServiceJar.tally(directory).toString());
    UnsafeBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);
    AtomicLong committed = new AtomicLong(50);
    try (JournalMaker maker = JournalMaker.open(journal, 0)) {
      maker.epoch().rules(ReplicatedState.RULES, 1).session(7);
      for (int i = 1; i <= 100; i++) {
        maker.operation(7, i, number, Long.BYTES);
      }
      Shadow.Plan plan =
          new Shadow.Plan(journal, tally, tally, 64, -1, committed::get, Pacer.none());
      try (Shadow shadow = new Shadow(plan, new PrintWriter(Writer.nullWriter()))) {
        assertEquals(50, shadow.run(1_000));
        maker.journal().cut(60);
        maker.epoch();
        for (int i = 58; i <= 100; i++) {
          maker.operation(7, i, number, Long.BYTES);
        }
        committed.set(maker.journal().lastSequence());
        assertEquals(committed.get() - 50, shadow.run(1_000));
        assertEquals(0, shadow.differences());
      }
    }
  }

  @Test
  void shouldWaitWhileTheNodeWritesDeletedSegmentsAgain() throws Exception {
    Path journal = directory.resolve("journal");
    ServiceKind tally = ServiceKind.of(ServiceJar.TALLY, ServiceJar.tally(directory).toString());
    UnsafeBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);
    try (JournalMaker maker = JournalMaker.open(journal, 0, 1 << 20, 40)) {
      maker.epoch().rules(ReplicatedState.RULES, 1).session(7);
      for (int i = 1; i <= 97; i++) {
        maker.operation(7, i, number, Long.BYTES);
      }
      Shadow.Plan plan = new Shadow.Plan(journal, tally, tally, 64, -1, () -> 100, Pacer.none());
      try (Shadow shadow = new Shadow(plan, new PrintWriter(Writer.nullWriter()))) {
        assertEquals(10, shadow.run(10));
        Path second = journal.resolve("segments/00000002-e1-s41");
        Files.delete(SegmentQueues.dataFile(second));
        Files.createDirectory(RewriteDrafts.of(second)); // the node has begun to copy
        FutureTask<Integer> rest = new FutureTask<>(() -> shadow.run(1_000));
        Thread reader = new Thread(rest);
        reader.start();
        await("the wait", () -> rest.isDone() || reader.getState() == Thread.State.TIMED_WAITING);

        assertTrue(maker.journal().rewriteDeleted());

        assertEquals(90, rest.get());
        assertEquals(0, shadow.differences());
      }
    }
  }

  /** Appends a record for each operation, like a node that is as fast as the shadow. */
  static final class Appending extends LongStateService {
    static final ThreadLocal<JournalMaker> NODE = new ThreadLocal<>();

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      NODE.get().rules(ReplicatedState.RULES, 1);
      return 0;
    }
  }

  @Test
  void shouldEndAtTheRecordThatWasLastAtTheStart() throws IOException {
    try (JournalMaker node = JournalMaker.open(recordTally(), 0)) {
      Appending.NODE.set(node);
      CommandRun run = shadow("--service=" + Appending.class.getName());
      assertTrue(run.out().contains("up to record 3,003: nothing differs"), run.toString());
      assertEquals(3 + 3 * COUNT, node.journal().lastSequence());
    } finally {
      Appending.NODE.remove();
    }
  }

  @Test
  void shouldWarnIfNoOperationFollowsTheSnapshot() throws IOException {
    recordTally();
    String jar = ServiceJar.tally(directory).toString();
    snapshot(jar, 3 + COUNT);
    CommandRun run = shadow("--service=" + ServiceJar.TALLY, "--against=" + jar);
    assertTrue(run.out().contains("warning: no operation was compared"), run.toString());
  }

  @Test
  void shouldReportThatNoNodeRuns() {
    CommandRun run = CommandRun.of("shadow", "--set=hotpair.dir=" + directory);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.err().contains("no node is running with the directory " + directory), run.err());
  }
}
