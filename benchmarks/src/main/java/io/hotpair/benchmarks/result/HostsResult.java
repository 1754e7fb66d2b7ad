package io.hotpair.benchmarks.result;

import java.util.List;
import java.util.Map;

/**
 * The results of a benchmark on several hosts.
 *
 * @param checks the findings of {@code hotpair doctor}
 * @param warnings whatever may have spoiled the results
 * @param parts the result of each measurement so far, by its name
 * @param unfinished the measurements that lack some or all of their runs
 */
public record HostsResult(
    String command,
    String workload,
    List<HostFacts> hosts,
    List<Check> checks,
    List<String> warnings,
    Map<String, BenchResult> parts,
    List<String> unfinished) {
  /** One finding on one host. The level is OK, SKIP, WARN or FAIL. */
  public record Check(String host, String level, String check, String text) {
    @Override
    public String toString() {
      return host + ": " + check + ": " + text;
    }
  }
}
