package io.hotpair.engine.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserOptionsTest {
  @Test
  void shouldPassTheUsersHeapToChildrenInTheOrderOfTheJvm() {
    Map<String, String> environment =
        Map.of("HOTPAIR_JAVA_OPTIONS", " -Xms1g\t-Xmx8g", "JAVA_TOOL_OPTIONS", "-Da=b -Xmx4g");
    assertEquals(List.of("-Xmx4g", "-Xmx8g"), UserOptions.maxHeap(environment));
    assertEquals(List.of(), UserOptions.maxHeap(Map.of("MAVEN_OPTS", "-Xmx4g")));
  }
}
