package io.hotpair.benchmarks.page;

import java.util.List;

/**
 * The output of {@code hotpair matrix --json}.
 *
 * @param skipped the names of the cells that could not run on this machine
 */
record MatrixResult(List<Cell> cells, List<String> skipped, String whySkipped) {
  /**
   * One combination of a fault and a service.
   *
   * @param cell the name, such as {@code kill:primary/kv}
   * @param gapsMillis the longest gap between answers for each injected fault
   */
  record Cell(String cell, List<Double> gapsMillis, boolean ok, List<String> problems) {
    /** A fault of several processes is a kind of its own, because it may stop the cluster. */
    String kind() {
      return "`" + cell.split(":", -1)[0] + (cell.contains("+") ? "`, several at once" : "`");
    }

    double longestGap() {
      return gapsMillis.stream().max(Double::compare).orElse(0.0);
    }
  }
}
