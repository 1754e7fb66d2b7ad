package io.hotpair.benchmarks.page;

import static io.hotpair.testing.TestFiles.HOME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.BenchResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Keeps the README, the results page and its plots equal to the stored results. */
class PublishedResultsTest {

  @Test
  void shouldPublishExactlyWhatWasMeasured() throws IOException {
    for (Map.Entry<Path, String> file : new Checkout(HOME).render().entrySet()) {
      assertEquals(
          file.getValue(),
          Files.readString(file.getKey()),
          file.getKey() + " is out of date. Run ./hotpair bench results --render");
    }
  }

  /** A figure that a benchmark has renamed would otherwise vanish from the page unnoticed. */
  @Test
  void shouldFindEveryRowInTheStoredResults() {
    Map<Section, SectionResult> results =
        new ResultStore(HOME.resolve("docs/results")).read(EnumSet.allOf(Section.class));
    results.forEach((section, result) -> {
      BenchResult bench = result.bench();
      boolean isComplete = result.failure().isEmpty() && result.profile() != Profile.SMOKE;
      for (Row row : SectionLayout.of(section).rows()) {
        assertTrue(
            !isComplete
                || bench.spreads().stream().anyMatch(it -> it.figure().equals(row.figure())),
            section + " has no figure '" + row.figure() + "'");
      }
    });
  }
}
