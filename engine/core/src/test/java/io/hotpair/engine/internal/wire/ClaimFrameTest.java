package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ClaimFrameTest {
  /** The body length available in the shortest datagram that a topology allows. */
  private static final int SHORT = 512 - 32 - 8;

  private static final String LETTER = "\u00e4\u4e16\ud83d\ude00"; // 9 bytes

  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);

  @Test
  void shouldCarryAClaim() {
    ClaimFrame sent = claim("desk 7", "4711@host:/data/" + LETTER);

    assertEquals(sent, carry(sent, 1000));
  }

  @Test
  void shouldTruncateOnlyDisplayText() {
    ClaimFrame sent = claim(LETTER.repeat(20), LETTER.repeat(100));

    ClaimFrame heard = carry(sent, SHORT);

    assertTrue(heard.isFor(sent.clusterName()));
    assertFalse(heard.isFor("x" + sent.clusterName()));
    Home home = heard.claim().home();
    assertTrue(sent.claim().home().label().startsWith(home.label()));
    assertTrue(home.label().length() > 5);
    assertEquals(sent.claim().home().bootId(), home.bootId());
    assertEquals(sent.claim().home().machineId(), home.machineId());
    assertEquals(sent.claim().home().address(), home.address());
  }

  @Test
  void shouldCarryAWelcomeAndARefusal() {
    Welcome welcome = new Welcome(3, 4, 5, new Terms(7, 8, 9), "");
    Welcome refusal = new Welcome(0, 4, 5, null, LETTER.repeat(100));

    assertEquals(welcome, carry(welcome));
    Welcome heard = carry(refusal);
    assertEquals(null, heard.terms());
    assertTrue(refusal.reason().startsWith(heard.reason()));
    assertTrue(heard.reason().length() > 100);
  }

  private static ClaimFrame claim(String clusterName, String label) {
    String uuid = "01234567-89ab-cdef-0123-456789abcdef";
    Home home = new Home(uuid, uuid, "2001:db8::1:2:3:4", 1, 2, 3, true, label);
    return new ClaimFrame(
        clusterName,
        new Claim(
            1,
            -2,
            0,
            0,
            3,
            4,
            5,
            6,
            new Position(7, 8),
            new Terms(9, 10, 11),
            new WireVersions(12, 13),
            home,
            true));
  }

  private ClaimFrame carry(ClaimFrame frame, int maxBodyLength) {
    JoinEncoder encoder = new JoinEncoder().wrap(buffer, 0);
    frame.encode(encoder, maxBodyLength);
    assertTrue(encoder.encodedLength() <= maxBodyLength);
    return ClaimFrame.decode(
        new JoinDecoder().wrap(buffer, 0, JoinDecoder.BLOCK_LENGTH, JoinDecoder.SCHEMA_VERSION));
  }

  private Welcome carry(Welcome answer) {
    WelcomeEncoder encoder = new WelcomeEncoder().wrap(buffer, 0);
    Claim claim = claim("desk", "here").claim();
    WelcomeFrame.encode(encoder, SHORT, claim, answer);
    assertTrue(encoder.encodedLength() <= SHORT);
    WelcomeDecoder decoder =
        new WelcomeDecoder()
            .wrap(buffer, 0, WelcomeDecoder.BLOCK_LENGTH, WelcomeDecoder.SCHEMA_VERSION);
    assertEquals(claim.nodeId(), decoder.targetId());
    assertEquals(claim.processId(), decoder.processId());
    return WelcomeFrame.decode(decoder);
  }
}
