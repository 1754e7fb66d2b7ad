package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class FollowedRegisterTest {
  @Test
  void shouldNotAskToStoreAnOlderIdAfterRegisteringWithANewerOne() {
    FollowedRegister register = new FollowedRegister(3);
    register.onStored(7);
    assertEquals(7, register.wanted());
  }

  @Test
  void shouldKeepItsPromiseWhenAnOlderRegistrationCompletesLate() {
    FollowedRegister register = new FollowedRegister(3);
    register.onRegisterId(7);
    register.onStored(7);
    register.onStored(3);
    assertEquals(7, register.id());
    assertFalse(register.onRegisterId(3));
  }
}
