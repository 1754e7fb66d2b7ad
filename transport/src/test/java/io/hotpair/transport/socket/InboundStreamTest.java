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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void shouldMoveASetupFrameIntoTheLastTerm() {
    stream.joinNoEarlierThan((long) Integer.MAX_VALUE * TERM_LENGTH + 96, setup);
    assertEquals(96, setup.termOffset());
  }

  /** The image has ended at position 64. A quarter of a term is 16,384 bytes. */
  @ParameterizedTest
  @CsvSource({
    "64, 500, 500, 128, 64",
    "64, 499, 600, 128, 128", // the image cannot have timed out
    "96, 500, 500, 256, 256", // data was lost
    "64, 500, 10000, 128, 64",
    "64, 500, 10001, 128, 128",
    "64, 500, 500, 32, 32",
    "64, 500, 500, 16448, 64",
    "64, 500, 500, 16480, 16480"
  })
  void shouldRejoinAtTheOldPositionOnlyAfterAShortPause(
      long missed, long missedMs, long setupMs, int offered, int joined) {
    receive(Datagram.at(0).data(64));
    stream.storedNs = 7_000_000_000L;
    long missedNs = stream.storedNs + missedMs * 1_000_000;
    stream.onMissed(Datagram.at(missed).data(32).received(), missedNs);
    stream.onMissed(Datagram.at(missed + 32).data(32).received(), missedNs);

    stream.joinAtPause(setup.termOffset(offered), stream.storedNs + setupMs * 1_000_000);

    assertEquals(joined, setup.termOffset());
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
