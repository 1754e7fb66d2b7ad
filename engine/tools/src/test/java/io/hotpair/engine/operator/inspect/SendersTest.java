package io.hotpair.engine.operator.inspect;

import static io.hotpair.engine.cli.CommandRun.assertRefused;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SendersTest {
  private static final String SERVICE = "--service=" + Closer.class.getName();
  private static final String ALICE = " name \"alice\" key \"desk\"";
  private static final String UNKNOWN = " name unknown key unknown";

  @TempDir private Path temp;
  private Path node;
  private JournalMaker maker;
  private final ReplicatedState state = new ReplicatedState(new Closer(), AnswerOutput.NONE, 8);
  private long applied;

  /** Closes the session whose id is the operation. */
  public static final class Closer implements EmptySnapshots {
    private ServiceContext context;

    @Override
    public void onStart(ServiceContext given) {
      context = given;
      given.outputs("trades");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      context.closeSession(operation.buffer().getLong(operation.offset()));
      return 0;
    }
  }

  private void start(int rules, long segmentRecords) {
    node = temp.resolve("node");
    maker = JournalMaker.open(node, 0, 256 << 10, segmentRecords);
    maker.epoch().rules(rules, 1);
  }

  @AfterEach
  void closeJournal() {
    maker.close();
  }

  /** Returns what a node has after the records so far. */
  private ReplicatedState state() {
    try (JournalCursor cursor = maker.journal().cursor(applied + 1)) {
      for (; cursor.next(); applied++) {
        new RecordPlayer(cursor.fields()).apply(state);
      }
    }
    return state;
  }

  private void request(long id, NameAction action, String name, long generation) {
    NameRequest request = new NameRequest(action, name, generation, id, 0);
    maker.record(RecordKind.SESSION_NAME, id, request.encode());
  }

  /** Opens a name as a client does, which learns the generation from a refusal. */
  private void login(long id, String key, String name) {
    maker.session(id, key);
    long generation = state().generationOf(name);
    request(id, NameAction.OPEN, name, 0);
    request(id, NameAction.OPEN, name, generation);
  }

  private void send(long id) {
    closeByService(id, 0);
  }

  private void closeByService(long sender, long closed) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
    bytes.putLong(0, closed);
    maker.operation(sender, state().session(sender).lastClientSequence() + 1, bytes, Long.BYTES);
  }

  private void close(long id, CloseReason reason) {
    maker.record(RecordKind.SESSION_CLOSE, id, CloseRecord.encode(reason));
  }

  private Path snapshot(String cluster) {
    long digest = state().digest();
    EpochTable epochs = maker.journal().epochs();
    SnapshotStore store = new SnapshotStore(node);
    store.prepare();
    store.write(
        new SnapshotHeader(cluster, state.serviceName(), applied, 1, 0, digest, epochs),
        state,
        Pacer.none());
    return store.list().get(0).path();
  }

  /** Returns what follows the payload of each operation. */
  private static List<String> senders(Path directory, Object... options) {
    Object[] command = Stream.concat(Stream.of("dump", directory), Stream.of(options)).toArray();
    ToolRun run = ToolRun.of(command);
    assertEquals(0, run.exitCode(), run.err());
    return run.lines().stream()
        .filter(line -> line.contains(" OPERATION "))
        .map(line -> line.substring(line.indexOf('}') + 1))
        .toList();
  }

  @Test
  void shouldNameTheSenderInEachFormat() throws IOException {
    start(8, Long.MAX_VALUE);
    login(1, "a,\"b\n", "007");
    send(1);
    assertEquals(List.of(" name \"007\" key \"a,\\\"b\\n\""), senders(node, "--from", 6));
    String json = "\"sessionName\":\"007\",\"clientKey\":\"a,\\\"b\\n\"}\n";
    assertContains(ToolRun.fine("dump", node, "--format=json", "--hex"), "00\"," + json);
    assertContains(ToolRun.fine("replay", node, SERVICE, "--of-session=1", "--json"), json);
    Path file = temp.resolve("out.csv");
    ToolRun.fine("export", node, "--format=csv", "--out", file);
    assertContains(Files.readString(file), "}\",\"007\",\"a,\"\"b\n\"\n");
  }

  @Test
  void shouldNotRunTheOrderBookOnAnotherServicesJournal() {
    node = temp.resolve("node");
    UnsafeBuffer rules = new UnsafeBuffer(new byte[RulesEncoder.BLOCK_LENGTH + "venue".length()]);
    new RulesEncoder().wrap(rules, 0).hotpair(8).service(1).formerHotpair(1).formerService(1);
    rules.putStringWithoutLengthAscii(RulesEncoder.BLOCK_LENGTH, "venue");
    maker = JournalMaker.open(node, 0).epoch().record(RecordKind.RULES, 0, rules);

    ToolRun run = ToolRun.of("replay", node);
    assertTrue(run.exitCode() != 0);
    assertContains(run.err(), "written by the service 'venue'", "--service");

    maker.close();
    List<String> skip = List.of("skip", "2", "--why=test", "--set=hotpair.cluster=test");
    assertRefused(1, CommandRun.of(skip, "--set=hotpair.dir=" + node), "the service 'venue'");
  }

  @Test
  void shouldSelectAllSessionsOfAName() {
    start(8, Long.MAX_VALUE);
    login(1, "desk", "alice");
    login(2, "desk", "bob");
    send(1);
    send(2);
    login(3, "desk", "alice");
    send(3);
    login(4, "other", "alice");
    send(4);
    assertEquals(List.of(ALICE, ALICE), senders(node, "--session-name=alice"));
    List<String> lines = ToolRun.of("replay", node, SERVICE, "--of-session-name=alice").lines();
    assertEquals(3, lines.size());
    assertTrue(lines.get(0).endsWith(ALICE) && lines.get(1).endsWith(ALICE), lines.toString());
  }

  @Test
  void shouldShowRefusedSessionsAsAnonymous() {
    start(8, Long.MAX_VALUE);
    login(1, "desk", "alice");
    login(2, "", "alice");
    send(2);
    request(2, NameAction.OPEN, "used", 0);
    send(2);
    maker.session(3, "desk");
    request(3, NameAction.OPEN, "alice", 5);
    send(3);
    login(4, "desk", "alice");
    send(1);
    assertEquals(List.of("", "", " key \"desk\"", ALICE), senders(node));
  }

  /** The clients ignore refusals, and the service closes sessions between their requests. */
  @Test
  void shouldNeverDisagreeWithANodeAboutAnAppliedOperation() {
    start(8, Long.MAX_VALUE);
    maker.session(1);
    Random random = new Random(1);
    Map<String, Long> learned = new HashMap<>();
    for (long id = 2; id < 600; id++) {
      maker.session(id, random.nextInt(4) == 0 ? "other" : "desk");
      for (int i = random.nextInt(4); i >= 0; i--) {
        String name = "n" + id / 6 + "-" + random.nextInt(4) / 3;
        if (random.nextInt(5) == 0) {
          closeByService(1, id);
        }
        if (random.nextBoolean()) {
          learned.put(name, state().generationOf(name));
        }
        if (random.nextInt(10) == 0) {
          send(id);
        }
        NameAction action = random.nextInt(4) == 0 ? NameAction.RELEASE : NameAction.OPEN;
        request(id, action, name, learned.getOrDefault(name, 0L));
      }
      if (!state().session(id).isClosedByService()) {
        send(id);
      }
    }
    int named = 0;
    for (String line : ToolRun.of("dump", node).lines()) {
      if (line.contains(" OPERATION ")) {
        long id = Long.parseLong(line.split(" ", -1)[5]);
        Sender real = new Sender(state.session(id).name(), state.session(id).clientKey());
        assertTrue(line.endsWith("}" + real.suffix()), line + " is from " + real);
        named += real.name().isEmpty() ? 0 : 1;
      }
    }
    assertTrue(named > 100, "named: " + named);
  }

  /** Records 1 to 11 open three sessions. Session 3 is opened again before the snapshot. */
  private void writeSegments() {
    start(8, 11);
    login(1, "desk", "alice");
    login(2, "desk", "bob");
    login(3, "desk", "carol");
    send(1);
    send(2);
    send(3);
    close(2, CloseReason.CLIENT);
    close(3, CloseReason.CLIENT);
    login(3, "", "dave");
  }

  @Test
  void shouldNameSessionsWhoseOpeningWasPruned() throws IOException {
    writeSegments();
    snapshot("test");
    send(1);
    send(3);
    Journals.prune(node, "00000001-e0-s1");
    List<String> expected = List.of(ALICE, UNKNOWN, UNKNOWN, ALICE, " name \"dave\"");
    assertEquals(expected, senders(node));
    assertEquals(expected.subList(3, 5), senders(node, "--from", 20));
  }

  @Test
  void shouldSayUnknownWithoutAUsableSnapshot() throws IOException {
    writeSegments();
    snapshot("another cluster");
    send(1);
    Files.write(snapshot("test"), new byte[100]);
    send(1);
    Journals.prune(node, "00000001-e0-s1");
    assertEquals(List.of(UNKNOWN, UNKNOWN, UNKNOWN), senders(node, "--session=1"));
    assertContains(ToolRun.fine("dump", node, "--format=json"), "\"sessionName\":null,");
    assertContains(ToolRun.of("dump", node, "--session-name=alice").err(), "is unknown: ");
    Path file = temp.resolve("out.csv");
    ToolRun.fine("export", node, "--format=csv", "--out", file);
    assertContains(Files.readString(file), "}\",?,?\n");
  }

  @Test
  void shouldPrintRecordsAfterDamage() throws IOException {
    writeSegments();
    maker.close();
    ToolRun.damage(node, 4);
    assertEquals(List.of(UNKNOWN), senders(node, "--from=14", SERVICE));
  }

  @Test
  void shouldNameTheSenderInAnArchive() {
    writeSegments();
    for (int i = 0; i < 4; i++) {
      send(3);
    }
    maker.close();
    Path archive = temp.resolve("archive");
    ChronicleJournal.Context context =
        new ChronicleJournal.Context().directory(node).clusterName("test").nodeId(0);
    try (ChronicleJournal journal = ChronicleJournal.open(context.archiveDirectory(archive))) {
      journal.prune(22);
    }
    assertEquals(List.of(ALICE), senders(archive, "--from=12", "--session=1"));
  }

  @Test
  void shouldNameTheSenderOfARecordThatDiffers() {
    start(8, Long.MAX_VALUE);
    login(1, "desk", "alice");
    send(1);
    Path first = node;
    maker.close();
    node = temp.resolve("second");
    maker = JournalMaker.open(node, 0).epoch().rules(8, 1).session(1, "desk");
    request(1, NameAction.OPEN, "alice", 0);
    request(1, NameAction.OPEN, "alice", 0);
    close(1, CloseReason.TIMEOUT);
    assertContains(ToolRun.of("diff", first, node).out(), "00\"}" + ALICE, "TIMEOUT\"}" + ALICE);
    assertContains(ToolRun.of("diff", first, node, "--replays", SERVICE).out(), "00\"}" + ALICE);
  }

  @Test
  void shouldShowTheReasonOfACloseFromRulesVersion8() {
    start(7, Long.MAX_VALUE);
    maker.session(1).session(2).session(3);
    close(1, CloseReason.CLIENT);
    maker.rules(8, 1);
    close(2, CloseReason.CLIENT);
    close(3, CloseReason.HISTORY_LOST);
    assertContains(
        ToolRun.fine("dump", node),
        "SESSION_CLOSE session 1\n",
        "SESSION_CLOSE session 2 {\"reason\":\"CLIENT\"}\n",
        "SESSION_CLOSE session 3 {\"reason\":\"HISTORY_LOST\"}\n");
  }
}
