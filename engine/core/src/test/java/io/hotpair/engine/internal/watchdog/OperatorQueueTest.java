package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogEvents;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorQueueTest {
  private static final long MS = 1_000_000;
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  @TempDir private Path directory;
  private final OperatorQueue queue = new OperatorQueue();

  @Test
  void shouldActAtOnceAndAnswerWhenTheNewPrimaryHasHadTheCores() {
    Path file = directory.resolve("register");
    FileRegister.create(file, "demo", NODES);
    try (FileRegister register = FileRegister.open(file, "demo", NODES)) {
      WatchdogProtocol protocol =
          new WatchdogProtocol(
              register,
              Roster.alone(SpeaksFrame.OWN),
              (view, id, start) -> {},
              WatchdogEvents.NONE,
              new WatchdogTimings(),
              0);
      long[] actedAtNs = {-1};
      CompletableFuture<View> answer = queue.ask((watchdog, nowNs) -> actedAtNs[0] = nowNs);
      queue.serve(protocol, MS);
      assertEquals(MS, actedAtNs[0]);
      queue.serve(protocol, 20 * MS);
      assertFalse(answer.isDone());
      queue.serve(protocol, 21 * MS);
      assertTrue(answer.isDone());
      assertEquals(protocol.view(), answer.join());
    }
  }
}
