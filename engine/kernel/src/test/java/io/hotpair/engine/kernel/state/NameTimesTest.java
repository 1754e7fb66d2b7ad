package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each operation's timestamp is its client sequence. */
class NameTimesTest {
  private final NameTimes times = new NameTimes();

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "16, 1", "16, 1000", "4096, 5"})
  void shouldDateAllOperationsBeforeTheWindow(int window, long firstUnderTheseRules) {
    long end = firstUnderTheseRules + 4L * window;
    for (long last = firstUnderTheseRules; last <= end; last++) {
      times.onApplied(last, last, window);

      assertTrue(times.olderNs() >= last - window, times.olderNs() + " after " + last);
    }

    assertEquals(end - 0.75 * window, times.olderNs(), 0.25 * window + 1);
  }
}
