package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputMergeTest implements OutputMerge.Taker {
  private static final long MS = 1_000_000;
  private final List<Long> taken = new ArrayList<>();
  private final List<String> told = new ArrayList<>();
  private boolean isGoingOn;
  private long nowNs = -5_000 * MS;

  @Override
  public void onOutput(OutputRecord output) {
    taken.add(output.number());
  }

  @Override
  public boolean onGone(long from, long to) {
    told.add("gone " + from + " to " + to);
    return isGoingOn;
  }

  @Override
  public void onStopped(String reason) {
    told.add(reason);
  }

  private OutputMerge merge(long number, long epoch) {
    OutputMerge merge = new OutputMerge(number, epoch, this);
    merge.onUpTo(0, number, nowNs);
    return merge;
  }

  private void send(OutputMerge merge, int nodeId, long number, long epoch, long previousEpoch) {
    merge.onOutput(nodeId, OutputRecords.output(number, epoch, previousEpoch), nowNs);
  }

  @Test
  void shouldTakeTheFirstOfEachNumberInOrder() {
    OutputMerge merge = merge(0, 0);
    send(merge, 0, 1, 1, 0);
    send(merge, 1, 1, 1, 0);
    send(merge, 1, 2, 1, 1);
    send(merge, 0, 2, 1, 1);
    send(merge, 0, 4, 1, 1);
    send(merge, 1, 3, 1, 1);
    send(merge, 1, 4, 1, 1);
    assertEquals(List.of(1L, 2L, 3L, 4L), taken);
    assertTrue(told.isEmpty());
  }

  @Test
  void shouldCountOutputsAsExistingAlthoughAnIsolatedNodeRespondsFirst() {
    OutputMerge merge = new OutputMerge(190, 1, this);
    merge.onUpTo(0, 100, nowNs);
    send(merge, 1, 191, 1, 1);
    assertEquals(191, merge.existing());

    merge.onUpTo(1, 192, nowNs);
    send(merge, 1, 192, 1, 1);
    send(merge, 1, 193, 1, 1);
    merge.onUpTo(1, 193, nowNs);

    assertEquals(List.of(191L, 192L, 193L), taken);
    assertEquals(192, merge.existing());
  }

  @Test
  void shouldNotAskAgainForOutputsThatWaitUnread() {
    OutputMerge merge = merge(0, 0);
    merge.onUpTo(0, 9, nowNs);

    merge.onNotReading(nowNs + 100 * MS);

    assertFalse(merge.onTime(nowNs + 100 * MS));
    assertTrue(merge.onTime(nowNs + 150 * MS));
  }

  @Test
  void shouldSkipExistingOutputsWhenStartingAtNow() {
    OutputMerge merge = new OutputMerge(OutputMerge.NOW, 0, this);
    assertEquals(0, merge.number());
    merge.onUpTo(0, 7, nowNs);
    assertEquals(7, merge.number());
    send(merge, 0, 7, 1, 1);
    send(merge, 0, 8, 1, 1);
    assertEquals(List.of(8L), taken);
  }

  @Test
  void shouldAskAgainIfANodeHasStoppedAtAGapThatOutputsInFlightHaveFilled() {
    OutputMerge merge = merge(0, 0);
    send(merge, 0, 1, 1, 0);
    send(merge, 0, 2, 1, 1);
    int asked = merge.ask();

    merge.onGone(0, 2, nowNs);

    assertTrue(merge.onTime(nowNs + 50 * MS));
    assertEquals(asked + 1, merge.ask());
    assertFalse(merge.onTime(nowNs + 60_000 * MS), "one request restarts the node's feed");
    assertEquals(List.of(), told);
  }

  @ParameterizedTest
  @ValueSource(longs = {120, 300})
  void shouldNotGiveUpOutputsThatANodeHasSinceItsGapWasPassed(long last) {
    isGoingOn = true;
    OutputMerge merge = merge(50, 1);
    for (long number = 51; number <= last; number++) {
      nowNs += 10 * MS;
      send(merge, 1, number, 1, 1);
      if (number % 50 == 1) {
        merge.onGone(0, 100, nowNs);
      }
    }

    merge.onGone(1, 400, nowNs);
    merge.onGone(1, 400, nowNs + 250 * MS);

    assertEquals(List.of(), told);
    assertEquals(last, merge.number());
  }

  @Test
  void shouldRequestMissingOutputsWithBackoff() {
    OutputMerge merge = merge(0, 0);
    merge.onUpTo(0, 5, nowNs);
    int asked = merge.ask();
    assertFalse(merge.onTime(nowNs + 10 * MS));
    int times = 0;
    for (int ms = 0; ms < 10_000; ms++) {
      times += merge.onTime(nowNs + ms * MS) ? 1 : 0;
    }
    assertEquals(asked + times, merge.ask());
    assertTrue(times >= 5 && times <= 8, "asked " + times + " times in 10 s");
  }

  @Test
  void shouldReportThatTheNodesDiffer() {
    OutputMerge merge = merge(0, 0);
    send(merge, 0, 1, 1, 0);
    send(merge, 1, 1, 2, 0);
    assertTrue(merge.isStopped());
    assertTrue(told.get(0).startsWith("the nodes differ in output 1"), told.toString());
  }

  @Test
  void shouldRejectAnOutputThatContinuesADifferentHistory() {
    OutputMerge merge = merge(7, 3);
    send(merge, 0, 8, 5, 4);
    assertTrue(taken.isEmpty());
    send(merge, 0, 8, 5, 3);
    assertEquals(List.of(8L), taken);
  }

  @Test
  void shouldReportAGapOnlyAfterAllNodesConfirmIt() {
    isGoingOn = true;
    OutputMerge merge = merge(10, 1);
    merge.onUpTo(1, 90, nowNs);
    merge.onGone(0, 50, nowNs);
    nowNs += 300 * MS;
    merge.onGone(0, 50, nowNs);
    assertTrue(told.isEmpty(), "node 1 may still have it");
    merge.onGone(1, 40, nowNs);
    assertEquals(List.of("gone 11 to 39"), told);
    send(merge, 1, 40, 2, 2);
    assertEquals(List.of(40L), taken);
  }
}
