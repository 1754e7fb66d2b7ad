package io.hotpair.engine.internal.protocol.identity;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HomeTest {
  @Test
  void shouldKeepItsIdentityButNotItsBootIdAfterLostWrites() {
    Home home = new Home("machine", "boot", "10.0.0.1", 1, 2, 3, false, "node 0");
    assertTrue(home.isSameBoot(home));
    assertFalse(home.isSameBoot(home.withLostWrites()));
    assertFalse(home.withLostWrites().isSameBoot(home));
    assertTrue(home.isTakenOverBy(home.withLostWrites()));
    assertTrue(home.withLostWrites().isTakenOverBy(home));
  }
}
