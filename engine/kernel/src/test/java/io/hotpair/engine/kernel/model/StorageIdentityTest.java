package io.hotpair.engine.kernel.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class StorageIdentityTest {
  @Test
  void shouldKeepItsIdentityButNotItsBootIdAfterLostWrites() {
    StorageIdentity storage =
        new StorageIdentity("machine", "boot", "10.0.0.1", 1, 2, 3, false, "node 0");
    assertTrue(storage.isSameBoot(storage));
    assertFalse(storage.isSameBoot(storage.withLostWrites()));
    assertFalse(storage.withLostWrites().isSameBoot(storage));
    assertTrue(storage.isSameDirectoryAs(storage.withLostWrites()));
    assertTrue(storage.withLostWrites().isSameDirectoryAs(storage));
  }
}
