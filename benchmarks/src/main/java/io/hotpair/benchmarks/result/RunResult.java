package io.hotpair.benchmarks.result;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one run of one system.
 *
 * @param label a description of the load, such as "10,000/s"
 * @param figures the metrics in display order, each with a name that ends in its unit
 * @param curve rows of percentile and latency in µs; may be empty
 * @param series rows of seconds, mean latency in µs, maximum latency in µs and answer count; may be
 *     empty
 */
public record RunResult(
    String system,
    String label,
    int run,
    Map<String, Double> figures,
    List<double[]> curve,
    List<double[]> series) {
  /** The figure that is 1 if a node worked on a snapshot during the run, and otherwise 0. */
  public static final String SNAPSHOT_RAN = "snapshot ran";

  /** The figure for the total time in which the client's machine did not run at all. */
  public static final String STALLED = "machine stood still ms";

  /** The figure for the CPU time of all JIT compilers during the run. */
  public static final String COMPILERS = "compilers % of a core";

  /** How full the nodes' answer caches were when the measurement began. */
  public static final String CACHES_FILLED = "caches filled %";

  /** Above this value of {@link #COMPILERS}, a run measures the compilers as well. */
  public static final double QUIET_COMPILERS = 5;

  /** The figure for the number of times that a running node was removed from the view. */
  public static final String DROPPED_OUT = "nodes dropped out";

  /** Copies the collections, preserving their order. */
  public RunResult {
    figures = new LinkedHashMap<>(figures);
    curve = List.copyOf(curve);
    series = List.copyOf(series);
  }
}
