package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.Await;
import io.hotpair.testing.StrictListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application interrupts its polling thread, and closes clients in their callbacks. */
@Tag("slow")
class HostileThreadTest {
  private static final UnsafeBuffer OPERATION = new UnsafeBuffer(new byte[2 * Long.BYTES]);

  @TempDir private Path directory;
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final List<IntSupplier> polled = new ArrayList<>();
  private PairHarness pair;
  private ClientDriver driver;

  @BeforeEach
  void start() {
    pair = new PairHarness(directory, PublishingService::new).startAll();
    await("the pair is whole", pair::isWhole);
    driver = ClientDriver.launchPolled(pair.settings(0), errors::add);
    polled.add(driver::poll);
  }

  @AfterEach
  void stop() {
    Thread.interrupted();
    CloseHelper.closeAll(driver, pair);
  }

  private HotpairClient connect(ClientDriver shared, AnswerListener listener) {
    ClientContext context = new ClientContext().settings(pair.settings(0)).listener(listener);
    HotpairClient client = HotpairClient.connect(shared == null ? context : context.driver(shared));
    polled.add(client::poll);
    pollUntil(client::isOpen);
    return client;
  }

  /** Unlike Await, this leaves the thread's interrupt flag alone. */
  private void pollUntil(BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + Await.THREADS.timeout().toNanos();
    while (!condition.getAsBoolean()) {
      if (polled.stream().mapToInt(IntSupplier::getAsInt).sum() == 0) {
        Thread.yield();
      }
      assertTrue(System.nanoTime() - deadlineNs < 0, errors::toString);
    }
  }

  private void roundTrip(HotpairClient client) {
    pollUntil(() -> client.offer(OPERATION, 0, OPERATION.capacity()) > 0);
    pollUntil(() -> client.unanswered() == 0);
  }

  @Test
  void shouldWorkOnAnInterruptedThreadAndKeepItsFlag() throws IOException {
    Path position = directory.resolve("position");
    Thread.currentThread().interrupt();
    try (HotpairClient client = connect(null, new AnswerCounter());
        StreamFollower follower =
            StreamFollower.follow(
                new FollowerContext()
                    .settings(pair.settings(0))
                    .driver(driver)
                    .streamName(PublishingService.STREAM)
                    .after(0, 0)
                    .positionFile(position)
                    .listener(output -> {}))) {
      polled.add(follower::poll);
      roundTrip(client);
      roundTrip(client);
      pollUntil(() -> follower.number() == 2);
    }

    assertTrue(Thread.interrupted());
    assertEquals(2, Long.parseLong(Files.readString(position).substring(0, 19)));
  }

  @Test
  void shouldOpenFurtherStreamsAfterInterruptsInsideThePolls() throws InterruptedException {
    Thread poller = Thread.currentThread();
    try (HotpairClient first = connect(driver, new AnswerCounter())) {
      roundTrip(first);
      Thread interrupter =
          new Thread(() -> {
            for (int i = 0; i < 2_000; i++) {
              poller.interrupt();
              LockSupport.parkNanos(50_000);
            }
          });
      interrupter.start();
      while (interrupter.isAlive()) {
        roundTrip(first);
        Thread.interrupted();
      }
      interrupter.join();
    }

    try (HotpairClient second = connect(driver, new AnswerCounter())) {
      roundTrip(second);
      assertNull(second.standstill());
    }
  }

  @Test
  void shouldServeTheOtherSessionsWhileClientsCloseInTheirCallbacks() {
    AnswerCounter answers = new AnswerCounter();
    try (HotpairClient steady = connect(driver, answers)) {
      for (int i = 0; i < 30; i++) {
        AtomicReference<HotpairClient> brief = new AtomicReference<>();
        StrictListener closing =
            (number, sequence, node, buffer, at, length) -> brief.get().close();
        brief.set(connect(driver, closing));
        roundTrip(brief.get());
        roundTrip(steady);
        assertFalse(brief.get().isOpen());
      }
    }

    assertEquals(30, answers.count());
    assertEquals(List.of(), errors.stream().filter(e -> !e.toString().contains("WARN")).toList());
  }
}
