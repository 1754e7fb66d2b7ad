package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.channels.Pipe;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LivenessTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final Liveness liveness = new Liveness(0);
  private final Pipe pipe = Pipe.open();
  private final Downstream downstream = new Downstream(pipe.sink(), false);

  LivenessTest() throws IOException {
    pipe.sink().configureBlocking(false);
    downstream.accept(0, 1);
    downstream.flush();
    liveness.onTick(downstream, null, 0);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(pipe.sink(), pipe.source());
  }

  private Ending.Code endingAt(long seconds, String problem) {
    liveness.onTick(downstream, problem, seconds * SECOND);
    return downstream.ending() == null ? null : downstream.ending().code();
  }

  @Test
  void shouldSendHeartbeatsAndGiveASilentClientUp() {
    long before = downstream.written();
    assertNull(endingAt(1, null));
    downstream.flush();
    assertEquals(before + Soup.HEADER_LENGTH, downstream.written());
    liveness.onHeard(5 * SECOND);
    assertNull(endingAt(20, null));
    assertEquals(Ending.Code.CLIENT_SILENT, endingAt(21, null));
  }

  @Test
  void shouldGiveAClientUpThatSendsButDoesNotRead() {
    DirectBuffer content = new UnsafeBuffer(new byte[60_000]);
    assertThrows(
        Downstream.NoRoomException.class,
        () -> IntStream.range(0, 100).forEach(i -> downstream.send(0, content, 0, 60_000)));
    liveness.onHeard(16 * SECOND);
    assertNull(endingAt(1, null));
    assertNull(endingAt(16, null));
    assertEquals(Ending.Code.SLOW_READER, endingAt(17, null));
  }

  @Test
  void shouldKeepASilentLoginWhileTheClusterShowsSignsOfLife() {
    liveness.onClusterHeard(30 * SECOND);
    assertNull(endingAt(40, "no login yet"));
    assertEquals(Ending.Code.CLUSTER_UNAVAILABLE, endingAt(41, "no login yet"));
  }

  @Test
  void shouldOutlastAShortOutageOfTheCluster() {
    assertNull(endingAt(2, "stalled"));
    assertNull(endingAt(3, null));
    assertNull(endingAt(13, "stalled"));
    assertEquals(Ending.Code.CLUSTER_UNAVAILABLE, endingAt(14, "stalled"));
  }
}
