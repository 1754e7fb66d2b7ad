package io.hotpair.kit;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.ReplicatedService;
import java.time.Duration;
import java.util.function.Supplier;

/** Creates pairs whose roles do not change when a busy machine pauses a node. */
final class SteadyPair {
  private SteadyPair() {}

  static TestPair of(Supplier<ReplicatedService> services) {
    return TestPair.of(services).set(Setting.PATIENCE_FLOOR_US, Duration.ofSeconds(5));
  }
}
