package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private final Succession succession = new Succession(3);
  private final Set<String> members = new HashSet<>();

  @Test
  void shouldRestartNoNodeBeforeAllAreDead() {
    assertFalse(succession.isUnderWay());
    succession.onDeath("node-0");
    succession.onDeath("node-1");
    assertTrue(succession.isUnderWay());
    assertEquals(Optional.empty(), nextBack());
    assertTrue(succession.isHeldBack("node-0"));
    assertFalse(succession.isHeldBack("node-2"));
  }

  @Test
  void shouldRestartTheLastPrimaryFirstAndThenTheOthers() {
    killAll();
    assertFalse(succession.isUnderWay());
    assertEquals(Optional.of("node-0"), nextBack());
    assertFalse(succession.isHeldBack("node-0"));
    assertEquals(Optional.empty(), nextBack());
    members.add("node-0");
    assertEquals(Optional.of("node-2"), nextBack());
    assertEquals(Optional.empty(), nextBack());
    members.add("node-2");
    assertEquals(Optional.of("node-1"), nextBack());
  }

  @Test
  void shouldBeginAgainOnceAllAreBack() {
    killAll();
    members.addAll(Set.of("node-0", "node-1", "node-2"));
    for (int i = 0; i < 3; i++) {
      assertTrue(nextBack().isPresent());
    }
    assertEquals(Optional.empty(), nextBack());
    members.clear();
    killAll();
    assertEquals(Optional.of("node-0"), nextBack());
  }

  @Test
  void shouldRestartANodeThatDiesAgainWhileRejoining() {
    killAll();
    assertEquals(Optional.of("node-0"), nextBack());
    succession.onDeath("node-0");
    assertEquals(Optional.of("node-0"), nextBack());
    assertEquals(Optional.empty(), nextBack());
  }

  private void killAll() {
    succession.onDeath("node-1");
    succession.onDeath("node-2");
    succession.onDeath("node-0");
  }

  private Optional<String> nextBack() {
    return succession.nextBack(members::contains);
  }
}
