package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GapLogTest {
  private final GapLog gaps = new GapLog(100);

  @BeforeEach
  void hearAnswers() {
    gaps.onAnswer(1_000);
    gaps.onAnswer(1_050);
    gaps.onAnswer(1_550);
    gaps.onAnswer(1_600);
    gaps.onAnswer(2_900);
    gaps.onAnswer(2_950);
  }

  @Test
  void shouldReturnTheEndOfTheCurrentGapAndNotOfTheLongestGap() {
    assertEquals(1_550, gaps.answerAfter(1_300));
    assertEquals(1_300, gaps.longestNs(1_300, 3_000));
  }

  @Test
  void shouldReturnTheGivenTimeOutsideAGap() {
    assertEquals(1_020, gaps.answerAfter(1_020));
    assertEquals(1_550, gaps.answerAfter(1_550));
  }

  @Test
  void shouldReturnTheThresholdIfNoGapWasLonger() {
    assertEquals(100, gaps.longestNs(1_010, 1_040));
  }
}
