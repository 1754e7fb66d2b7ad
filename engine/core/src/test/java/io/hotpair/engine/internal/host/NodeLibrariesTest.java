package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.driver.Library;
import org.junit.jupiter.api.Test;

class NodeLibrariesTest {
  @Test
  void shouldRecommendTheBuildsVersions() {
    assertEquals(NodeLibraries.DISRUPTOR.version(), NodeLibraries.DISRUPTOR.builtWith());
    for (Library jar : NodeLibraries.CHRONICLE) {
      assertEquals(jar.version(), jar.builtWith(), jar.artifact());
    }
  }
}
