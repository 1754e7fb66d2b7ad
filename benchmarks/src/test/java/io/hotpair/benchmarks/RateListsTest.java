package io.hotpair.benchmarks;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;

class RateListsTest {
  private static void check(String rates) {
    RateLists.requireUnambiguous(Bench.commandLine().parseArgs("latency", "--rate", rates));
  }

  @ParameterizedTest
  @ValueSource(strings = {"12,500", "10,000,50,000", "5000,100,000"})
  void shouldRefuseWhatLooksLikeThousandsSeparators(String rates) {
    assertContains(
        assertThrows(ParameterException.class, () -> check(rates)).getMessage(),
        rates + " is ambiguous");
  }

  @ParameterizedTest
  @ValueSource(strings = {"12500", "500,1000", "10000,500", "10,50"})
  void shouldAcceptOtherLists(String rates) {
    assertDoesNotThrow(() -> check(rates));
  }
}
