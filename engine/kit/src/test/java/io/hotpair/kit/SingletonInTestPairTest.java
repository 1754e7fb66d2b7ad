package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.ReplicatedService;
import org.junit.jupiter.api.Test;

class SingletonInTestPairTest {

  @Test
  void shouldRefuseASupplierThatReturnsTheSameInstance() {
    ReplicatedService bean = new TallyService();
    String message =
        assertThrows(IllegalStateException.class, () -> TestPair.of(() -> bean).start())
            .getMessage();
    assertTrue(message.contains("the same instance"), message);
  }
}
