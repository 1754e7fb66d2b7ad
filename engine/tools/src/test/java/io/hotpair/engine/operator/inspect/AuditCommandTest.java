package io.hotpair.engine.operator.inspect;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Audits a stopped node. Alice sends record 7, Bob sends record 8, and a timer is record 9. */
class AuditCommandTest {
  private static final String ALL =
      "4 LOGIN, 7 OPERATION, 7 ANSWER, 7 OUTPUT, 8 OUTPUT, 9 OUTPUT, ";
  private static final String OWNER = "--owner=1";

  @TempDir private Path temp;
  private Path node;
  private JournalMaker maker;
  private ChronicleJournal log;
  private ReplicatedState state;
  private long applied;
  private Class<?> build = Venue.class;
  private String trader = "alice";

  /** Publishes to the owners 1 and 2 and to a stream, for each operation and timer. */
  static class Venue implements EmptySnapshots {
    private ServiceContext context;
    Outputs outputs;

    @Override
    public String name() {
      return "venue";
    }

    @Override
    public void onStart(ServiceContext given) {
      context = given;
      outputs = given.outputs("trades");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      context.scheduleTimer(1, 0);
      publish("f");
      return answer.putStringWithoutLengthAscii(0, "ok");
    }

    @Override
    public void onTimer(long id, long timestampNs) {
      publish("t");
    }

    void publish(String text) {
      outputs.toOwner(1, outputs.buffer().putStringWithoutLengthAscii(0, text));
      outputs.toOwner(2, 0);
      outputs.toStream(1, 0);
    }
  }

  static final class OtherAnswers extends Venue {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return super.onOperation(operation, answer) - 1;
    }
  }

  static final class OtherOutputs extends Venue {
    @Override
    public void onTimer(long id, long timestampNs) {
      publish("x");
    }
  }

  static final class FewerOutputs extends Venue {
    @Override
    public void onTimer(long id, long timestampNs) {}
  }

  static final class Throwing extends Venue {
    @Override
    public void onTimer(long id, long timestampNs) {
      throw new IllegalStateException("no timers");
    }
  }

  private static ChronicleJournal.Context journalIn(Path directory) {
    return new ChronicleJournal.Context()
        .directory(directory)
        .clusterName("test")
        .nodeId(0)
        .blockBytes(256 << 10);
  }

  @BeforeEach
  void trade() {
    node = temp.resolve("node");
    maker = JournalMaker.open(node, 0, 256 << 10, 9).epoch().rules(8, 1);
    log = ChronicleJournal.open(journalIn(node.resolve("outputs")).segmentMaxRecords(9));
    AnswerOutput toLog =
        new AnswerOutput() {
          @Override
          public void onOutput(OutputRecord output) {
            log.append(output.encode(), 0, output.recordLength());
          }
        };
    state = new ReplicatedState(new Venue(), toLog, 8);
    state.skipping(maker.journal()::skips);
    login(1, "desk", "alice");
    login(2, "desk", "bob");
    send(1, 1);
    send(2, 1);
    maker.plain(RecordKind.TIMER, 0, 1);
    apply();
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(maker, log);
  }

  private void login(long id, String key, String name) {
    NameRequest request = new NameRequest(NameAction.OPEN, name, 0, id, 0);
    maker.session(id, key).record(RecordKind.SESSION_NAME, id, request.encode());
  }

  private void send(long id, long number) {
    maker.operation(id, number, new UnsafeBuffer("a".getBytes(UTF_8)), 1);
  }

  private void apply() {
    try (JournalCursor cursor = maker.journal().cursor(applied + 1)) {
      for (; cursor.next(); applied++) {
        new RecordPlayer(cursor.fields()).apply(state);
      }
    }
  }

  private void snapshot() {
    apply();
    SnapshotStore store = new SnapshotStore(node);
    store.prepare();
    store.write(
        new SnapshotHeader(
            "test", "venue", applied, 1, timeOf(applied), state.digest(), maker.journal().epochs()),
        state,
        Pacer.none());
  }

  private static long timeOf(long sequence) {
    return JournalMaker.START_NS + sequence * JournalMaker.STEP_NS;
  }

  private Object[] command(Object... options) {
    Stream<Object> fixed =
        Stream.of("audit", node, "--service", build.getName(), "--session-name=" + trader);
    return Stream.concat(fixed, Stream.of(options)).toArray();
  }

  /** Checks each row's sequence and kind, and returns standard error. */
  private String assertTrail(int exitCode, String rows, Object... options) {
    ToolRun run =
        ToolRun.of(
            command(Stream.concat(Stream.of("--format=jsonl"), Stream.of(options)).toArray()));
    String found =
        run.lines().stream()
            .map(JsonReader::object)
            .map(row -> (row.getOrDefault("sequence", "") + " " + row.get("kind")).strip())
            .collect(joining(", "));
    assertEquals(rows, found, run.err());
    assertEquals(exitCode, run.exitCode());
    return run.err();
  }

  @Test
  void shouldMergeOperationsAnswersAndOutputsInEachFormat() {
    snapshot();
    assertEquals(
        """
        4 2026-01-01T00:00:00.004Z LOGIN session 1 key "desk"
        7 2026-01-01T00:00:00.007Z OPERATION session 1 key "desk" #1 {"hex":"61"}
        7 2026-01-01T00:00:00.007Z ANSWER session 1 key "desk" #1 {"hex":"6f6b"}
        7 2026-01-01T00:00:00.007Z OUTPUT owner 1 #1 {"hex":"66"}
        8 2026-01-01T00:00:00.008Z OUTPUT owner 1 #2 {"hex":"66"}
        9 2026-01-01T00:00:00.009Z OUTPUT owner 1 #3 {"hex":"74"}
        COMPLETE: session name alice, owners [1], from the start to record 9 at \
        2026-01-01T00:00:00.009Z: login 1, operation 1, answer 1, output 3
        """,
        ToolRun.fine(command(OWNER)));
    assertContains(
        ToolRun.fine(command(OWNER, "--format=csv", "--stream=trades")),
        "sequence,time,kind,session,sessionName,clientKey,owner,stream,number,message,hex,note\n4,",
        "Z,ANSWER,\"'1\",\"alice\",\"desk\",,,1,\"{\"\"hex\"\":\"\"6f6b\"\"}\",0x6f6b,\n",
        "Z,OUTPUT,,,,,\"trades\",3,",
        "\n,,COMPLETE,,,,,,,,,\"session name");
    assertTrail(0, ALL + "COMPLETE", OWNER);
  }

  @Test
  void shouldIncludeBothEndsOfThePeriod() {
    snapshot();
    send(1, 2);
    apply();
    assertTrail(0, "9 OUTPUT, COMPLETE", OWNER, "--since", timeOf(9), "--until", timeOf(9));
    assertTrail(0, "4 LOGIN, 7 OPERATION, 7 ANSWER, COMPLETE", "--no-owner", "--until", timeOf(7));
  }

  @Test
  void shouldReportAPeriodBeyondTheJournalAndAMissingOwner() {
    snapshot();
    assertContains(
        assertTrail(1, ALL + "WARNING, INCOMPLETE", OWNER, "--until", timeOf(10)),
        "after record 9");
    assertTrail(1, "WARNING, INCOMPLETE", OWNER, "--since", timeOf(10));
    assertContains(
        assertTrail(1, "4 LOGIN, 7 OPERATION, 7 ANSWER, WARNING, INCOMPLETE"), "--owner");
  }

  @Test
  void shouldReportAPrunedRangeUnlessTheArchiveHasIt() {
    snapshot();
    send(2, 2);
    snapshot();
    maker.close();
    Path archive = temp.resolve("archive");
    try (ChronicleJournal journal =
        ChronicleJournal.open(journalIn(node).archiveDirectory(archive))) {
      journal.prune(9);
    }
    assertContains(assertTrail(1, "WARNING, 10 OUTPUT, INCOMPLETE", OWNER), "up to record 9");
    assertTrail(0, "10 OUTPUT, COMPLETE", OWNER, "--since", timeOf(9) + 1);
    assertTrail(0, ALL + "10 OUTPUT, COMPLETE", OWNER, "--archive", archive);
  }

  @Test
  void shouldMarkOperationsThatWereNotApplied() {
    send(1, 1);
    send(1, 2);
    maker.journal().storeSkips(new SkipTable(List.of(new SkipTable.Skip(1, 11))));
    maker.plain(RecordKind.SESSION_CLOSE, 1, 0);
    snapshot();
    send(1, 3);
    snapshot();
    assertTrail(0, ALL + "10 REPEAT, 11 SKIPPED, 12 CLOSE, 13 IGNORED, COMPLETE", OWNER);
    assertContains(
        ToolRun.fine(command(OWNER)), "key \"desk\": CLIENT", "}: its session was closed");
    assertContains(
        assertTrail(1, "WARNING, INCOMPLETE", OWNER, "--since", timeOf(12) + 1), "is unknown");
    assertContains(
        ToolRun.fine("replay", node, "--service", build.getName(), "--of-session-name=alice"),
        "-> ignored name \"alice\"");
  }

  @Test
  void shouldShowEachLoginAndCloseOnce() {
    login(3, "other", "alice");
    DirectBuffer takeover =
        new NameRequest(NameAction.OPEN, "alice", state.generationOf("alice"), 4, 0).encode();
    maker.session(4, "desk").record(RecordKind.SESSION_NAME, 4, takeover);
    maker.record(RecordKind.SESSION_NAME, 4, takeover);
    send(1, 2);
    maker.plain(RecordKind.SESSION_CLOSE, 1, 0);
    maker.record(RecordKind.SESSION_CLOSE, 4, CloseRecord.encode(CloseReason.TIMEOUT));
    snapshot();

    assertTrail(
        0, ALL + "11 LOGIN_REFUSED, 13 CLOSE, 13 LOGIN, 15 IGNORED, 17 CLOSE, COMPLETE", OWNER);
    assertContains(
        ToolRun.fine(command(OWNER)),
        "belongs to another key",
        ": REPLACED",
        "had been replaced",
        ": TIMEOUT");
  }

  /** The build fails at record 9, which a replay up to the snapshot would reach. */
  @Test
  void shouldStopAtTheFirstStoredDigestAfterThePeriod() throws IOException {
    snapshot();
    build = Throwing.class;
    String rows = "4 LOGIN, 7 OPERATION, 7 ANSWER, ";
    assertTrail(3, rows + "WARNING, WARNING, UNCONFIRMED", "--no-owner", "--until", timeOf(7));
    long digest;
    try (JournalReplay replay =
        JournalReplay.open(
            new JournalReplay.Context().directory(node).service(new Venue()).toSequence(8))) {
      replay.run();
      digest = replay.state().digest();
    }
    ByteBuffer entry = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN).putLong(8);

    Files.write(node.resolve("DIGESTS"), entry.putLong(8, digest).array());
    assertTrail(0, rows + "COMPLETE", "--no-owner", "--until", timeOf(7));

    Files.write(node.resolve("DIGESTS"), entry.putLong(8, digest + 1).array());
    Files.write(
        node.resolve("DIGESTS"), entry.putLong(8, digest).array(), StandardOpenOption.APPEND);
    assertTrail(3, rows + "WARNING, WARNING, UNCONFIRMED", "--no-owner", "--until", timeOf(7));

    Files.write(
        node.resolve("DIGESTS"), entry.putLong(0, 7).array(), StandardOpenOption.TRUNCATE_EXISTING);
    Files.write(node.resolve("DIGESTS"), entry.putLong(0, 8).array(), StandardOpenOption.APPEND);
    assertTrail(3, rows + "WARNING, WARNING, UNCONFIRMED", "--no-owner", "--until", timeOf(7));
  }

  @Test
  void shouldReportAForcedPromotionThatMayHaveLostAPartOfThePeriod() {
    UnsafeBuffer start = new UnsafeBuffer(new byte[EpochStartEncoder.BLOCK_LENGTH]);
    new EpochStartEncoder().wrap(start, 0).isForced((short) 1);
    maker.record(RecordKind.EPOCH_START, 0, start);
    snapshot();
    assertContains(
        assertTrail(1, ALL + "WARNING, INCOMPLETE", OWNER, "--until", timeOf(9) + 1),
        "forced promotion");
    assertTrail(
        0, "4 LOGIN, 7 OPERATION, 7 ANSWER, 7 OUTPUT, COMPLETE", OWNER, "--until", timeOf(7));
  }

  @Test
  void shouldNotConfirmATailThatTheNodeNeverApplied() {
    snapshot();
    send(2, 2);
    assertContains(
        assertTrail(3, ALL + "10 OUTPUT, WARNING, WARNING, UNCONFIRMED", OWNER),
        "after 9 may never have been committed");
  }

  @Test
  void shouldDetectOtherAnswersAtTheNextSnapshot() {
    build = OtherAnswers.class;
    assertContains(assertTrail(3, ALL + "WARNING, UNCONFIRMED", OWNER), "hotpair snapshot");
    snapshot();
    assertContains(
        assertTrail(
            1,
            "4 LOGIN, 7 OPERATION, 7 ANSWER, 7 OUTPUT, WARNING, INCOMPLETE",
            OWNER,
            "--until",
            timeOf(7)),
        "differs from the snapshot of record 9");
  }

  @Test
  void shouldDetectOtherOutputsWithoutASnapshot() {
    build = OtherOutputs.class;
    assertContains(assertTrail(1, ALL + "WARNING, INCOMPLETE", OWNER), "output log at record 9");
    build = FewerOutputs.class;
    assertContains(
        assertTrail(1, "8 OUTPUT, WARNING, INCOMPLETE", OWNER, "--since", timeOf(8)),
        "output log at record 9");
  }

  @Test
  void shouldRecreateExpiredOutputs() {
    send(2, 2);
    apply();
    log.prune(9);
    String rows = "9 OUTPUT, 10 OUTPUT, ";
    assertTrail(3, rows + "WARNING, UNCONFIRMED", OWNER, "--since", timeOf(9));
    snapshot();
    assertTrail(0, rows + "COMPLETE", OWNER, "--since", timeOf(9));
  }

  @Test
  void shouldKeepTheMessagesBeforeAFailure() throws IOException {
    build = Throwing.class;
    assertContains(
        assertTrail(1, "8 OUTPUT, WARNING, INCOMPLETE", OWNER, "--since", timeOf(8)),
        "after record 8",
        "no timers");
    maker.close();
    ToolRun.damage(node.resolve("segments"), 7);
    assertContains(
        assertTrail(1, "4 LOGIN, WARNING, WARNING, WARNING, INCOMPLETE", OWNER),
        "failed after record 6");
  }

  @Test
  void shouldFailIfTheTrailCannotBeWritten() {
    snapshot();
    PrintWriter closed = new PrintWriter(Writer.nullWriter());
    closed.close();
    StringWriter err = new StringWriter();
    CommandLine tool =
        new CommandLine(new JournalCommand()).setOut(closed).setErr(new PrintWriter(err));
    assertEquals(
        1, tool.execute(Stream.of(command(OWNER)).map(Object::toString).toArray(String[]::new)));
    assertContains(err.toString(), "cut short");
  }

  @Test
  void shouldKeepNamesAsTextInASpreadsheetAndATerminal() throws IOException {
    trader = "-A1";
    login(3, "=1;@x\033[2J", trader);
    send(3, 1);
    snapshot();
    String fields = ",\"'-A1\",\"'=1\\u003b@x\\u001b[2J\"";
    assertContains(ToolRun.fine(command(OWNER, "--format=csv")), fields);
    assertContains(ToolRun.fine(command(OWNER)), "key \"=1;@x\\u001b[2J\"");
    Path file = temp.resolve("out.csv");
    ToolRun.fine("export", node, "--format=csv", "--out", file);
    assertContains(Files.readString(file), fields);
    assertEquals("\"'007\"", Csv.name("007"));
  }

  @Test
  void shouldRefuseInvalidOptions() {
    ToolRun.failing(
        2, List.of("before --since"), command("--since", timeOf(2), "--until", timeOf(1)));
    ToolRun.failing(2, List.of("0 or more"), command("--owner=-1"));
    ToolRun.failing(2, List.of("not both"), command(OWNER, "--no-owner"));
    ToolRun.failing(2, List.of("[trades]"), command("--stream=book"));
    node = node.resolve("outputs");
    ToolRun.failing(1, List.of("is an output log"), command());
    trader = "alice,bob";
    ToolRun.failing(2, List.of("one session name"), command());
  }

  @Test
  void shouldWarnOfAMistypedNameOrOwner() {
    snapshot();
    assertContains(
        assertTrail(3, "4 LOGIN, 7 OPERATION, 7 ANSWER, WARNING, UNCONFIRMED", "--owner=99"),
        "Owner 99 has had no output");
    trader = "Alice";
    assertContains(assertTrail(3, "WARNING, UNCONFIRMED", "--no-owner"), "no session name Alice");
  }

  @Test
  void shouldExportOnlyOperationsThatTheToolsCanRead() throws IOException {
    maker.operation(1, 2, new UnsafeBuffer(new byte[0]), 0);
    Path file = temp.resolve("operations");
    assertContains(
        ToolRun.of("export", node, "--format=operations", "--out", file).err(),
        "1 empty operations");
    assertEquals(2 * (Integer.BYTES + 1), Files.size(file));
  }
}
