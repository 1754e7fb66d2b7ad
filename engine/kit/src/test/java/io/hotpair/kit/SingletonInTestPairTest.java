package io.hotpair.kit;

import static io.hotpair.testing.TextAssertions.assertFails;

import io.hotpair.engine.service.ReplicatedService;
import org.junit.jupiter.api.Test;

class SingletonInTestPairTest {

  @Test
  void shouldRefuseASupplierThatReturnsTheSameInstance() {
    ReplicatedService bean = new TallyService();
    assertFails(
        IllegalStateException.class, () -> TestPair.of(() -> bean).start(), "the same instance");
  }
}
