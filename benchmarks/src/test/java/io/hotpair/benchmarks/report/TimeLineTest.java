package io.hotpair.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimeLineTest {
  private static double[] row(double seconds, double greatestUs, int answers) {
    return new double[] {seconds, greatestUs / 2, greatestUs, answers};
  }

  @Test
  void shouldShowAFailoverGapEvenIfTheClientAbandonedItsOperations() {
    List<double[]> rows =
        List.of(
            row(0, 100, 9), row(0.02, 0, 0), row(0.04, 0, 0), row(0.06, 300, 2), row(0.08, 0, 0));
    List<double[]> points = TimeLine.of(rows, 100);
    assertEquals(4, points.size(), "the last row has no answer after it");
    assertArrayEquals(new double[] {0, 100}, points.get(0), 1e-6);
    assertArrayEquals(new double[] {0.02, 40_300}, points.get(1), 1e-6);
    assertArrayEquals(new double[] {0.04, 20_300}, points.get(2), 1e-6);
    assertArrayEquals(new double[] {0.06, 300}, points.get(3), 1e-6);
  }

  @Test
  void shouldLetAnAbandonedOperationWaitUntilTheNextAnswerArrives() {
    List<double[]> points = TimeLine.of(List.of(row(1, 0, 0), row(1.5, 2_000_000, 9)), 100);
    assertArrayEquals(new double[] {1, 2_500_000}, points.get(0), 1e-6);
  }

  @Test
  void shouldDownsampleRowsToTheirMaximum() {
    List<double[]> rows = List.of(row(0, 1, 1), row(1, 7, 1), row(2, 3, 1), row(3, 2, 1));
    List<double[]> points = TimeLine.of(rows, 3);
    assertEquals(2, points.size());
    assertArrayEquals(new double[] {0, 7}, points.get(0), 1e-6);
    assertArrayEquals(new double[] {2, 3}, points.get(1), 1e-6);
  }

  @Test
  void shouldShowPointsRelativeToAGivenTime() {
    List<double[]> rows = List.of(row(1, 1, 1), row(4.9, 2_000, 1), row(5.1, 7_000, 1));
    List<double[]> points = TimeLine.around(5, rows);
    assertEquals(2, points.size());
    assertArrayEquals(new double[] {-0.1, 2}, points.get(0), 1e-6);
    assertArrayEquals(new double[] {0.1, 7}, points.get(1), 1e-6);
  }
}
