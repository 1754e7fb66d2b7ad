package io.hotpair.transport.socket;

import static io.hotpair.transport.Datagram.TERM_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.Datagram;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class InboundStreamTest {
  private final SetupFlyweight setup = Datagram.setup().asSetup();
  private final InboundStream stream = new InboundStream(setup);

  @Test
  void shouldAcceptReorderedAndRetransmittedFrames() {
    assertTrue(receive(Datagram.at(256).data(100)));
    assertTrue(receive(Datagram.at(0).data(128)));
    assertTrue(receive(Datagram.at(0).data(128).data(128).data(100)));
    assertTrue(receive(Datagram.at(384).heartbeat()));
    assertEquals(384, stream.highWaterMark());
  }

  @Test
  void shouldRejectFramesThatBeginOrEndInAnotherFramesPayload() {
    assertTrue(receive(Datagram.at(64).data(256)));
    assertFalse(receive(Datagram.at(0).data(128)));
    assertFalse(receive(Datagram.at(0).data(128).data(192)));
    assertFalse(receive(Datagram.at(128).data(192)));
    assertFalse(receive(Datagram.at(128).heartbeat()));
    assertTrue(receive(Datagram.at(0).data(64)));
  }

  @Test
  void shouldAcceptPaddingOnlyToTheEndOfTheTerm() {
    assertFalse(receive(Datagram.at(0).data(64).padding(128)));
    assertFalse(receive(Datagram.at(0).data(64).padding(TERM_LENGTH)));
    assertTrue(receive(Datagram.at(0).data(64).padding(TERM_LENGTH - 64)));
  }

  @Test
  void shouldRejectDataOutsideTheStreamsBounds() {
    assertFalse(receive(Datagram.at(TERM_LENGTH - 32).data(64)));
    assertFalse(receive(Datagram.at(0).data(Datagram.MTU + 1)));
    assertFalse(receive(Datagram.at(0).data(64).withInt(20, Datagram.INITIAL_TERM_ID - 1)));
    assertTrue(receive(Datagram.at(TERM_LENGTH + 64).data(64)));
    assertFalse(receive(Datagram.at(64).data(64)), "its boundaries are forgotten");
  }

  @Test
  void shouldAcceptOtherBoundariesInEachTerm() {
    for (int term = 0; term < 6; term++) {
      int length = 1024 >> (term % 3);
      for (long at = (long) term * TERM_LENGTH; at < (term + 1L) * TERM_LENGTH; at += 2L * length) {
        assertTrue(receive(Datagram.at(at + length).data(length)), "early, at " + at);
        assertTrue(receive(Datagram.at(at).data(length)), "late, at " + at);
      }
    }
  }

  @Test
  void shouldMoveASetupFrameOnlyForward() {
    stream.joinNoEarlierThan(TERM_LENGTH + 96, setup);
    stream.joinNoEarlierThan(64, setup);
    assertEquals(Integer.MIN_VALUE, setup.activeTermId());
    assertEquals(96, setup.termOffset());
  }

  @Test
  void shouldExpireSilentStreamsButNotBecauseOfAPause() {
    CachedNanoClock clock = new CachedNanoClock();
    InboundStreams streams = new InboundStreams(clock);
    for (int i = 0; i < InboundStreams.MAX_STREAMS; i++) {
      assertNotNull(streams.add(setup.sessionId(i)));
    }
    assertNull(streams.add(setup.sessionId(-1)));

    clock.advance(2 * InboundStreams.EXPIRY_NS);
    streams.onActive(streams.find(setup.sessionId(0)));
    clock.advance(InboundStreams.EXPIRY_NS);
    assertNotNull(streams.find(setup.sessionId(0)));
    assertNull(streams.find(setup.sessionId(1)));
  }

  private boolean receive(Datagram datagram) {
    assertTrue(DatagramCheck.isWellFormed(datagram.received()));
    boolean fits = stream.fits(datagram.received());
    if (fits) {
      stream.onReceived(datagram.received());
    }
    return fits;
  }
}
