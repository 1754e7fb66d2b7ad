package io.hotpair.engine.recovery;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Continues a stopped link with {@code hotpair resume}, and checks the plan's numbers (K3). */
final class Resumption {
  private static final String SKIPPED = "SKIPPED: .*? (outputs? \\d+( to \\d+)?)";
  private static final String LOST = "LOST AT THE SOURCE: .*? (outputs? \\d+( to \\d+)?)";

  private final Site source;
  private final Cluster target;
  private final Link link;
  private final Operator operator;

  Resumption(Site source, Cluster target, Link link) {
    this.source = source;
    this.target = target;
    this.link = link;
    operator = new Operator(target);
  }

  void run() throws IOException {
    NodeHost primary = target.settle().primary();
    long earlier = primary.status().appended();
    int deletedBefore = link.deletedOutputs();
    CommandRun plan = resume(primary);
    CommandRun.assertRefused(1, plan, "nothing was changed");
    int after = checkPlan(plan.out(), deletedBefore);

    String id = Operator.read("--yes (\\d+)", plan.err());
    CommandRun confirmed = resume(primary, "--yes", id);
    assertEquals(0, confirmed.exitCode(), confirmed::toString);
    assertEquals(after, number("continues after output (\\d+)", confirmed.out()));
    CommandRun.assertRefused(1, resume(primary, "--yes", id), "not resumed");
    link.onMoved(onlyMove(primary, earlier), after);
  }

  CommandRun resume(NodeHost node, Object... options) {
    List<Object> words = new ArrayList<>(List.of("resume", SystemFile.LINK));
    words.addAll(List.of(options));
    return operator.attempt(node.settings(), words.toArray());
  }

  /** Returns the output after which the plan resumes. */
  private int checkPlan(String plan, int deletedBefore) {
    int position = link.model.position();
    assertEquals(position, number("is stopped after output (\\d+)", plan), plan);
    int shared = link.model.shared(source.traffic().outputs());
    Optional<String> unverified = Operator.find("UNVERIFIED: .* up to (\\d+)", plan);
    if (unverified.isPresent()) {
      int claimed = Integer.parseInt(unverified.get());
      assertTrue(shared <= claimed && claimed <= position, shared + " are shared: " + plan);
      shared = claimed;
    }
    int after = number("Plan: resume after output (\\d+)", plan);
    // The source may delete more outputs while the command runs.
    assertTrue(
        after >= Math.max(shared, deletedBefore)
            && after <= Math.max(shared, link.deletedOutputs()),
        shared + " outputs are shared, and " + deletedBefore + " are deleted: " + plan);
    assertEquals(range(shared + 1, after), Operator.find(SKIPPED, plan), plan);
    assertEquals(range(shared + 1, position), Operator.find(LOST, plan), plan);
    assertEquals(Optional.empty(), Operator.find("(REPEATED)", plan), plan);
    assertContains(plan, "of the source's cluster " + sourceClusterId());
    return after;
  }

  private String sourceClusterId() {
    return source.cluster().runningPrimary().orElseThrow().log().last("letIn", "pair");
  }

  private static Optional<String> range(int from, int to) {
    return Optional.of(from == to ? "output " + from : "outputs " + from + " to " + to)
        .filter(text -> from <= to);
  }

  private static int number(String pattern, String text) {
    return Integer.parseInt(Operator.read(pattern, text));
  }

  /** Returns the sequence of the move, which must be the only one after an earlier record. */
  private static long onlyMove(NodeHost node, long earlier) {
    List<Long> moves = new ArrayList<>();
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = JournalReader.open(node.directory).cursor(earlier + 1)) {
      while (cursor.next()) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        if (record.kind() == RecordKind.LINK_MOVE) {
          moves.add(record.sequence());
        }
      }
    }
    assertEquals(1, moves.size(), "the moves at the records " + moves);
    return moves.get(0);
  }
}
