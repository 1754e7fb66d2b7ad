package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.load.QueryCounts;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import java.util.ArrayList;
import java.util.List;

/**
 * What a drill's summary mentions, although it does not affect the verdict.
 *
 * @param unplannedRemovals how often a node left the view without a kill or a fault
 */
public record Remarks(
    CallbackCoverage coverage, QueryCounts queries, int unplannedRemovals, boolean isOrderStrict) {
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    queries.text().ifPresent(lines::add);
    if (unplannedRemovals > 0) {
      lines.add(
          "unplanned failovers and removals: "
              + unplannedRemovals
              + ". The usual cause is a node that waited for a core; --verbose shows the cause");
    }
    coverage.text().ifPresent(lines::add);
    return lines;
  }
}
