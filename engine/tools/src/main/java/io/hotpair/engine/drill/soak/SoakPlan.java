package io.hotpair.engine.drill.soak;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a soak does: either some seconds under load with snapshots and retention on, and a look at
 * the nodes now and then, or pairs of windows, one without and one with snapshots on the hot node.
 * Before that the book may be filled with so many resting orders. Without a file of operations they
 * are generated; without a directory there is a fresh one, which goes after a success unless it is
 * kept.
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
    Optional<Path> operations) {
  OperationSource open(long count) {
    return ServiceKind.of(settings).open(operations, seed, count);
  }

  boolean isOfWindows() {
    return windows > 0;
  }
}
