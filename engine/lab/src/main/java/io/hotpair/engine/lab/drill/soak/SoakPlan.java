package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The parameters of a soak test. By default, the test runs a load with snapshots and retention
 * enabled, and samples the nodes periodically. If {@code windows} is positive, the test instead
 * compares latencies in that many pairs of time windows. The hot standby takes snapshots in one
 * window of each pair, and none in the other.
 *
 * @param book the number of resting orders to add to the order book before the test
 * @param directory the working directory. If no directory is given, the test creates one. That
 *     directory is deleted after a successful test unless {@code isKept} is true.
 * @param operations the input file, or empty to generate operations
 */
public record SoakPlan(
    long rate,
    long seconds,
    long sampleSeconds,
    int windows,
    long windowSeconds,
    long book,
    long fillRate,
    long seed,
    Optional<Path> directory,
    boolean isKept,
    Optional<Path> json,
    Settings settings,
    Optional<Path> operations,
    boolean isOrderStrict) {
  OperationSource open(long count) {
    return FlowSources.ordered(
        ServiceKind.of(settings).open(operations, seed, count), isOrderStrict);
  }

  boolean isOfWindows() {
    return windows > 0;
  }
}
