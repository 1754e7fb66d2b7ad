package io.hotpair.engine.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeptRegisterTest implements KeptRegister.Store {
  private static final Member NEWCOMER = new Member(1, 5);
  private static final Home HOME = new Home("machine", "boot", "address", 1, 2, 3, false, "there");
  private final KeptRegister register =
      new KeptRegister(new FollowedRegister(1), this, told(2, new Seat(NEWCOMER, HOME)), null);

  private static KeptView told(long version, Seat... seats) {
    return new KeptView(
        1, new View(version, 1, 0, List.of(new Member(0, 4))), List.of(), List.of(seats), -1, 4);
  }

  @Test
  void shouldKeepAJoiningReplicasStorageIdentityUntilTheNextView() {
    assertTrue(register.note(NEWCOMER));
    register.onView(told(2));
    assertEquals(HOME, register.kept().home(NEWCOMER));
    register.onView(told(3));
    assertEquals(told(3), register.kept());
  }

  @Test
  void shouldNotRequestAdmissionWithoutAStorageIdentity() {
    register.onView(told(2));
    assertFalse(register.note(NEWCOMER));
  }

  @Test
  void shouldTakeOnlyANewerViewFromAnotherMember() {
    assertFalse(register.onRelayedView(told(2)));
    assertEquals(HOME, register.kept().home(NEWCOMER));
    assertTrue(register.onRelayedView(told(3)));
    assertTrue(register.isOutdated(3, 0), "the register has the last word on what is beside it");
  }

  @Override
  public void write(KeptView view, Member asked) {}

  @Override
  public void force() {}

  @Override
  public boolean isForced() {
    return true;
  }
}
