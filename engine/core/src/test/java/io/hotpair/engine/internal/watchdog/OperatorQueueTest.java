package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorQueueTest {
  private static final long MS = 1_000_000;
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  @TempDir private Path directory;
  private final OperatorQueue queue = new OperatorQueue();

  private FileRegister register;
  private WatchdogProtocol protocol;

  @BeforeEach
  void open() {
    Path file = directory.resolve("register");
    TestRegisters.create(file, "demo", NODES);
    register = TestRegisters.open(file, "demo", NODES);
    protocol =
        new WatchdogProtocol(
            register,
            Roster.alone(SpeaksFrame.OWN),
            (view, id, start) -> {},
            WatchdogEvents.NONE,
            new WatchdogTimings(),
            0);
  }

  @AfterEach
  void close() {
    register.close();
  }

  private static Throwable failureOf(CompletableFuture<View> answer) {
    assertTrue(answer.isDone());
    return assertThrows(CompletionException.class, answer::join).getCause();
  }

  @Test
  void shouldActAtOnceAndAnswerWhenTheNewPrimaryHasHadTheCores() {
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

  @Test
  void shouldReportAFailedRegisterWriteToTheCallerAndToTheWatchdog() {
    register.close();
    CompletableFuture<View> answer =
        queue.ask((watchdog, nowNs) -> register.keep(ClusterMetadata.NEW));
    RegisterException thrown =
        assertThrows(RegisterException.class, () -> queue.serve(protocol, 0));
    assertSame(thrown, failureOf(answer));
  }

  @Test
  void shouldRepeatARequestUntilItIsComplete() {
    CompletableFuture<View> answer = queue.askUntilDone((watchdog, nowNs) -> nowNs >= 100 * MS);
    for (long nowNs = 0; nowNs <= 100 * MS; nowNs += MS) {
      queue.serve(protocol, nowNs);
    }
    assertFalse(answer.isDone());
    queue.serve(protocol, 120 * MS);
    assertEquals(protocol.view(), answer.getNow(null));
  }

  @Test
  void shouldGiveUpARequestThatStaysIncompleteAndServeTheNext() {
    CompletableFuture<View> stuck = queue.askUntilDone((watchdog, nowNs) -> false);
    CompletableFuture<View> next = queue.ask((watchdog, nowNs) -> {});
    for (long nowNs = 0; nowNs <= 6_000 * MS; nowNs += 20 * MS) {
      queue.serve(protocol, nowNs);
    }
    assertTrue(failureOf(stuck).getMessage().contains("the register was changed"));
    assertEquals(protocol.view(), next.getNow(null));
  }

  @Test
  void shouldCompleteEveryRequestWhenItIsClosed() {
    CompletableFuture<View> begun = queue.askUntilDone((watchdog, nowNs) -> false);
    CompletableFuture<View> queued = queue.ask((watchdog, nowNs) -> {});
    queue.serve(protocol, 0);
    queue.close();
    for (CompletableFuture<View> answer : List.of(begun, queued, queue.move(-1, -1))) {
      assertTrue(failureOf(answer).getMessage().contains("closed"));
    }
  }
}
