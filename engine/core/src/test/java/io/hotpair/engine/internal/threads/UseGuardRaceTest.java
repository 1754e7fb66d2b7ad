package io.hotpair.engine.internal.threads;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.testing.Race;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class UseGuardRaceTest {
  @Test
  void shouldNotReleaseAnObjectThatIsInUse() throws Exception {
    new Release().check(500);
  }

  public static final class Release extends Race {
    private final UseGuard guard = new UseGuard();
    private boolean isReleased;
    private boolean isUsedAfterRelease;

    public Release() {
      threads(
          () -> {
            if (guard.enter()) {
              isUsedAfterRelease = isReleased;
              guard.exit();
            }
          },
          () -> {
            guard.shut();
            guard.awaitIdle();
            isReleased = true;
          });
    }

    @Override
    protected void verify() {
      assertFalse(isUsedAfterRelease);
    }
  }
}
