package io.hotpair.engine.simulation;

import static io.hotpair.testing.TextAssertions.assertFails;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import org.junit.jupiter.api.Test;

class SingletonInSimulationTest {

  @Test
  void shouldRefuseASupplierThatReturnsTheSameInstance() {
    ReplicatedService bean = new TallyService();
    assertFails(
        IllegalStateException.class, () -> Simulation.of(() -> bean).run(), "the same instance");
  }
}
