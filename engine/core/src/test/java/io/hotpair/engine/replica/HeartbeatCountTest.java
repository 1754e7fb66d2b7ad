package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.samples.TallyService;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.streams.WatchdogTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Listens to two real nodes, and checks the heartbeat counts that the watchdog uses as evidence
 * (P10).
 */
@Tag("slow")
class HeartbeatCountTest implements ControlHandler {
  private static final int ENOUGH = 100;

  @TempDir private Path directory;
  private final List<Throwable> errors = new ArrayList<>();
  private final long[] last = new long[2];
  private final long[] next = new long[2];
  private final long[] peerHeard = new long[2];
  private boolean isFalling;

  @Override
  public void onHeartbeat(HeartbeatDecoder heartbeat) {
    int id = heartbeat.nodeId();
    long beat = heartbeat.beat();
    isFalling |= beat <= last[id];
    next[id] += beat == last[id] + 1 ? 1 : 0;
    last[id] = beat;
    HeartbeatDecoder.PeersDecoder peer = heartbeat.peers().next();
    peerHeard[id] += peer.heardBeat() > 0 ? 1 : 0;
  }

  private boolean isEnough(int id) {
    return next[id] >= ENOUGH && peerHeard[id] >= ENOUGH;
  }

  @Test
  void shouldNumberItsHeartbeatsAndReportThoseReceivedFromItsPeer() {
    MediaDriverContext context =
        new MediaDriverContext()
            .name("heartbeat-count")
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(errors::add);
    try (PairHarness pair = new PairHarness(directory, TallyService::new).startAll();
        MediaDriverLauncher driver = MediaDriverLauncher.launch(context);
        WatchdogTransport listener =
            new WatchdogTransport(
                driver.aeron(),
                Host.of(pair.settings(0)).topology(),
                this,
                new FrameRejections(),
                pair.cluster())) {
      await(
          "heartbeats of both, one after the other",
          () -> {
            driver.invoke();
            listener.poll(100);
            return isEnough(0) && isEnough(1);
          });
    }
    assertFalse(isFalling, "the count rises");
    assertEquals(List.of(), errors);
  }
}
