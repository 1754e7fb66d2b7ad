package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.gateway.LoginRequest.Mode;
import java.io.ByteArrayOutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A sign of life counts only if it follows the latest state of the session. */
class LoginCheckTest {
  private static final Position BLANK = new Position(OptionalLong.empty(), 0);

  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
  private final Downstream downstream = new Downstream(Channels.newChannel(sent), true);

  @Test
  void shouldReadAnOrdinaryConnectionAfterEachChange() {
    LoginCheck check = new LoginCheck(BLANK, Mode.ORDINARY, downstream);
    for (long holderId = 1; holderId <= 2; holderId++) {
      check.onStillConnected();
      check.onNameInUse(holderId, 0);
      assertFalse(check.mayOpen());
      check.onStillConnected();
      assertTrue(check.mayOpen());
    }
    assertFalse(check.onConfirmation());
  }

  @Test
  void shouldChallengeAgainIfTheSessionChangesBeforeTheConfirmation() {
    LoginCheck check = new LoginCheck(BLANK, Mode.TAKEOVER, downstream);
    check.onNameInUse(1, 0);
    check.onNameInUse(2, 0);
    check.onStillConnected();
    assertTrue(check.onConfirmation());
    assertFalse(check.mayOpen());

    assertTrue(check.onConfirmation());
    assertTrue(check.mayOpen());
    downstream.flush();
    assertEquals("\0\1Q\0\1Q", sent.toString(StandardCharsets.US_ASCII));
  }
}
