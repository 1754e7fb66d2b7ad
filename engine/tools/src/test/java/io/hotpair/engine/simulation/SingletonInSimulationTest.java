package io.hotpair.engine.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import org.junit.jupiter.api.Test;

class SingletonInSimulationTest {

  @Test
  void shouldRefuseASupplierThatReturnsTheSameInstance() {
    ReplicatedService bean = new TallyService();
    String message =
        assertThrows(IllegalStateException.class, () -> Simulation.of(() -> bean).run())
            .getMessage();
    assertTrue(message.contains("the same instance"), message);
  }
}
