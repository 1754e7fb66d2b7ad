package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.drill.proof.AnswerGap;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.drill.proof.ClientEvidence;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.drill.proof.OutputEvidence;
import io.hotpair.engine.lab.drill.proof.ReferenceRun;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.load.QueryCounts;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class VerdictTest {
  private static final long SEQUENCE = 105;
  private long answered = 100;
  private long outOfOrder;
  private long repeatedAnswers;
  private Optional<String> journalDifference = Optional.empty();
  private long mismatched;
  private long appliedTwice;
  private String digestOfB = "ff";
  private long appliedOfB = SEQUENCE;
  private long level = SEQUENCE;
  private Map<Long, Long> digests = Map.of();
  private int plannedKills = 1;
  private List<FailoverGap> failovers = List.of(failover(false, 20, 50));
  private List<String> troubles = List.of();
  private RunQueueLatency runQueue = RunQueueLatency.UNKNOWN;
  private OutputEvidence outputs = new OutputEvidence(10, 0, 0, 0, 0, null);

  @Test
  void shouldPassWhenAllChecksPass() {
    Verdict verdict = verdict();
    assertTrue(verdict.isOk(), verdict.problems().toString());
  }

  @Test
  void shouldFailWhenAnOperationWasNeverAnswered() {
    answered = 99;
    assertEquals(1, verdict().counts().lost());
    assertProblem("1 operations were never answered");
  }

  @Test
  void shouldFailWhenAnAnswerWasDeliveredTwice() {
    repeatedAnswers = 1;
    assertProblem("more than once");
  }

  @Test
  void shouldFailWhenAnOperationWasAppliedTwice() {
    appliedTwice = 1;
    assertProblem("more than once");
  }

  @Test
  void shouldFailWhenAnswersCameOutOfOrder() {
    outOfOrder = 1;
    assertProblem("out of order");
  }

  @Test
  void shouldFailWhenAnAnswerDiffersFromTheReferenceRun() {
    mismatched = 1;
    assertProblem("1 answers differ");
  }

  @Test
  void shouldFailWhenTheJournalsDiffer() {
    journalDifference = Optional.of("record 7 differs in its epoch");
    assertProblem("record 7 differs");
  }

  @Test
  void shouldFailWhenANodeEndedWithAnotherDigest() {
    digestOfB = "fe";
    assertProblem("node B's digest fe");
  }

  @Test
  void shouldFailWhenANodeHadNotAppliedEverything() {
    appliedOfB = SEQUENCE - 1;
    assertProblem("node B had applied");
  }

  /** A timer fired after one node had stopped and before the other node stopped. */
  @Test
  void shouldCompareEachNodeAtItsOwnLastRecord() {
    level = SEQUENCE - 2;
    appliedOfB = SEQUENCE - 1;
    digestOfB = "ee";
    digests = Map.of(SEQUENCE, 0xffL, SEQUENCE - 1, 0xeeL);
    assertEquals(List.of(), verdict().problems());
    digests = Map.of(SEQUENCE, 0xffL, SEQUENCE - 1, 0xedL);
    assertProblem("node B's digest ee");
  }

  @Test
  void shouldFailWhenAKillWasNotDone() {
    plannedKills = 2;
    assertProblem("1 of 2 kills");
  }

  @Test
  void shouldFailWhenTheKilledNodeDidNotComeBack() {
    failovers = List.of(failover(false, 20, Failover.NEVER));
    assertProblem("did not rejoin");
  }

  @Test
  void shouldFailWhenNobodyTookOver() {
    failovers = List.of(failover(false, Failover.NEVER, 50));
    assertProblem("no view was granted");
  }

  @Test
  void shouldNotCountAKillByHandAsAPlannedOne() {
    failovers = List.of(failover(true, 20, 50));
    assertProblem("0 of 1 kills");
    plannedKills = 0;
    assertTrue(verdict().isOk());
  }

  @Test
  void shouldFailWhenThereWasTrouble() {
    troubles = List.of("the client's session was lost");
    assertProblem("session was lost");
  }

  @Test
  void shouldFailWhenAnOutputWasMissed() {
    outputs = new OutputEvidence(10, 1, 0, 0, 0, "3 of trades");
    assertProblem("1 outputs were missed, first 3 of trades");
    assertTrue(verdict().summary().contains(outputs.text()));
  }

  @Test
  void shouldReportThatTheMachineWasTooBusyWhereSomethingIsWrong() {
    runQueue = new RunQueueLatency(900_000, 17_600_000);
    assertTrue(verdict().isOk());
    answered = 99;
    assertProblem("waited 17.6 s for a core");
  }

  private void assertProblem(String part) {
    Verdict verdict = verdict();
    assertFalse(verdict.isOk());
    assertTrue(
        verdict.problems().stream().anyMatch(problem -> problem.contains(part)),
        verdict.problems().toString());
  }

  private static FailoverGap failover(boolean isExternal, long grantedAtNs, long hotAtNs) {
    Kill kill = new Kill("node-0", "primary", 1, 10, isExternal);
    return new FailoverGap(
        new Failover(kill, 10, 15, grantedAtNs, 25, 40, hotAtNs), new AnswerGap(9, 30, 1));
  }

  /** Returns a history of 100 operations. The first answer may arrive last or be repeated. */
  private ClientHistory client() {
    AnswerLog answers = new AnswerLog(100);
    LongStream.rangeClosed(1, 100).forEach(number -> answers.onOffered(number, number));
    LongStream.concat(
            LongStream.rangeClosed(1 + outOfOrder, answered),
            LongStream.generate(() -> 1).limit(outOfOrder + repeatedAnswers))
        .forEach(number -> answers.onAnswer(number, 0, 200, new UnsafeBuffer(new byte[1]), 0, 1));
    return new ClientHistory(1, answers, () -> null, false);
  }

  private Verdict verdict() {
    LoadResult load =
        new LoadResult(100, answered, outOfOrder, 0, 0, 1_000, 1_000, new Histogram(1_000_000, 3));
    ReferenceRun.Result reference =
        new ReferenceRun.Result(0xff, digests, mismatched, appliedTwice, "operation 5", 0, true);
    return new Verdict(
        load,
        new Saturation(100, 0),
        runQueue,
        List.of(ClientEvidence.of(client(), reference)),
        List.of(
            new NodeEvidence(
                "",
                journalDifference,
                SEQUENCE,
                List.of(1L, 2L),
                Map.of("A", "ff", "B", digestOfB),
                Map.of("A", SEQUENCE, "B", appliedOfB),
                level,
                List.of(1L, 2L, 3L),
                reference)),
        List.of(),
        Optional.empty(),
        Optional.of(outputs),
        Optional.empty(),
        failovers,
        plannedKills,
        List.of(),
        0,
        0,
        new Remarks(new CallbackCoverage(), new QueryCounts(), 0, false),
        troubles);
  }
}
