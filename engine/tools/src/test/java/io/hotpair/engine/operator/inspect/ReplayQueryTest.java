package io.hotpair.engine.operator.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.NoSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests queries of past states. Records 1 to 60 are in the archive, and records 61 to 102 are in
 * the journal.
 */
class ReplayQueryTest {
  @TempDir private static Path temp;
  private static Path node;
  private static Path archive;

  /** Responds to a query with the query itself and the number of operations so far. */
  public static final class Counter implements NoSnapshots {
    private long count;

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      count++;
      return 0;
    }

    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      answer.putBytes(0, query, offset, length);
      return length + answer.putStringWithoutLengthAscii(length, "=" + count);
    }
  }

  @BeforeAll
  static void writeJournal() {
    archive = temp.resolve("archive");
    node = temp.resolve("node");
    try (JournalMaker maker = JournalMaker.open(temp.resolve("source"), 0)) {
      maker.epoch().session(1);
      for (int i = 1; i <= 100; i++) {
        maker.operation(1, i, new UnsafeBuffer(new byte[1]), 1);
      }
      copyAndPrune(maker.journal(), node, archive, 60);
      copyAndPrune(maker.journal(), temp.resolve("later"), null, 90);
    }
  }

  private static void copyAndPrune(ChronicleJournal source, Path to, Path archiveTo, long upTo) {
    ChronicleJournal.Context context =
        new ChronicleJournal.Context()
            .directory(to)
            .clusterName("test")
            .nodeId(0)
            .blockBytes(256 << 10)
            .segmentMaxRecords(30)
            .archiveDirectory(archiveTo);
    try (ChronicleJournal journal = ChronicleJournal.open(context);
        JournalCursor records = source.cursor(1)) {
      while (records.next()) {
        journal.append(records.buffer(), records.offset(), records.length());
      }
      journal.force();
      journal.prune(upTo);
      assertEquals(upTo + 1, journal.firstSequence());
    }
  }

  private static Object[] replay(Path directory, Object... options) {
    return Stream.concat(
            Stream.of("replay", directory, "--service", Counter.class.getName()),
            Stream.of(options))
        .toArray();
  }

  private static String response(Object... options) {
    List<String> lines = ToolRun.fine(replay(node, options)).lines().toList();
    return lines.get(lines.size() - 1);
  }

  @Test
  void shouldAnswerAtAnyPointOfArchiveAndJournal() {
    for (int sequence : new int[] {10, 60, 61, 102}) {
      assertEquals(
          "response: größe=" + (sequence - 2),
          response("--archive", archive, "--to-sequence", sequence, "--query", "größe"));
    }
    long timeNs = JournalMaker.START_NS + 70 * JournalMaker.STEP_NS + 1;
    assertEquals(
        "response: n=68", response("--archive", archive, "--to-time", timeNs, "--query", "n"));
  }

  @Test
  void shouldTakeAndPrintBinaryData() throws IOException {
    Path file = Files.write(temp.resolve("query"), new byte[] {0x1b, 'c'});

    assertEquals(
        "response (hex): 00ff3d313030", response("--archive", archive, "--query-hex", "00 FF"));
    assertEquals(
        "response (hex): 1b633d313030", response("--archive", archive, "--query-file", file));
    String json = response("--archive", archive, "--query", "n", "--json");
    assertTrue(json.contains("\"responseText\":\"n=100\""), json);
  }

  @Test
  void shouldAnswerFromJavaBetweenSteps() {
    try (JournalReplay replay =
        JournalReplay.open(
            new JournalReplay.Context().directory(node).archive(archive).service(new Counter()))) {
      for (int sequence = 1; replay.step(); sequence++) {
        String expected = "=" + Math.max(0, sequence - 2);
        assertEquals(expected, new String(replay.query(new byte[0]), UTF_8));
      }
      assertEquals(102, replay.sequence());
    }
  }

  @Test
  void shouldReportWhyItCannotAnswer() {
    ToolRun.failing(1, List.of("record 61", "--archive"), replay(node, "--query", "n"));
    ToolRun.failing(
        1,
        List.of("records 61 to 90 are neither in the archive"),
        replay(temp.resolve("later"), "--archive", archive, "--query", "n"));
    ToolRun.failing(1, List.of("does not exist"), replay(node, "--archive", temp.resolve("no")));
    ToolRun.failing(1, List.of("--query-hex needs"), replay(node, "--query-hex", "f"));
    ToolRun.failing(
        1,
        List.of("onQuery failed at sequence 102"),
        "replay",
        temp.resolve("source"),
        "--service",
        RandomAnswerService.class.getName(),
        "--query",
        "n");
  }
}
