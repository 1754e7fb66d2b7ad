package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredRegisterTest implements StoredRegister.Store {
  private static final Member NEWCOMER = new Member(1, 5);
  private static final StorageIdentity HOME =
      new StorageIdentity("machine", "boot", "address", 1, 2, 3, false, "there");
  private final StoredRegister register =
      new StoredRegister(
          new FollowedRegister(1), this, told(2, new ProcessRegistration(NEWCOMER, HOME)), null);

  private static StoredView told(long version, ProcessRegistration... registrations) {
    return new StoredView(
        1,
        new View(version, 1, 0, List.of(new Member(0, 4))),
        List.of(),
        List.of(registrations),
        -1,
        4,
        Timeline.ROOT,
        LastLoss.NONE,
        SiteState.STEADY);
  }

  @Test
  void shouldKeepAJoiningReplicasStorageIdentityUntilTheNextView() {
    assertTrue(register.note(NEWCOMER));
    register.onView(told(2));
    assertEquals(HOME, register.kept().storage(NEWCOMER));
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
    assertEquals(HOME, register.kept().storage(NEWCOMER));
    assertTrue(register.onRelayedView(told(3)));
    assertTrue(register.isOutdated(3, 0), "the register has the last word on what is beside it");
  }

  @Test
  void shouldStoreTheFirstViewOfAnotherClusterAfterItIsCleared() {
    register.clear();
    register.onView(told(1));
    assertEquals(told(1), register.kept());
  }

  @Override
  public void write(StoredView view, Member asked) {}

  @Override
  public void force() {}

  @Override
  public boolean isForced() {
    return true;
  }
}
