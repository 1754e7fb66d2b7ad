package io.hotpair.transport.driver;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.driver.Configuration;
import io.aeron.driver.ThreadingMode;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.channel.DriverSettings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a media driver whose agents share one thread, and whose clock only the test advances. */
class SingleThreadedDriverTest {
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final AtomicLong nowNs = new AtomicLong();

  private MediaDriverLauncher launch(ThreadingMode mode) {
    return MediaDriverLauncher.launch(
        new MediaDriverContext()
            .threadingMode(mode)
            .idleStrategy(YieldingIdleStrategy::new)
            .clientInvoker(true)
            .driverAdjustment(driver ->
                driver
                    .nanoClock(nowNs::get)
                    .counterValuesBufferLength(2 * DriverSettings.COUNTERS_LENGTH))
            .errorHandler(errors::add));
  }

  @AfterEach
  void checkErrors() {
    assertEquals(List.of(), errors);
  }

  @ParameterizedTest
  @EnumSource(names = {"INVOKER", "SHARED"})
  void shouldKeepRunningIfMoreStreamsEndTogetherThanAeronsQueuesHold(ThreadingMode mode)
      throws IOException {
    try (MediaDriverLauncher driver = launch(mode);
        var peer = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
      Aeron aeron = driver.aeron();
      String channel = "aeron:udp?term-length=64k|endpoint=127.0.0.1:" + peer.getLocalPort();
      Stream.generate(() -> aeron.addExclusivePublication(channel, 1))
          .limit(Configuration.CMD_QUEUE_CAPACITY + 10)
          .toList()
          .forEach(ExclusivePublication::close);
      aeron.addCounter(1000, "is answered after all streams are closed").close();
      Path buffers = Path.of(driver.directory(), "publications");

      await(
          "the deletion of all buffers",
          () -> {
            nowNs.addAndGet(DriverSettings.TIMER_INTERVAL_NS);
            return driver.invoke();
          },
          () -> TestFiles.list(buffers).findAny().isEmpty());
    }
  }

  @Test
  void shouldStartNoThreadAndReportNoWorkWhenIdle() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (MediaDriverLauncher driver = launch(ThreadingMode.INVOKER)) {
      driver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);

      await("a duty cycle without work", () -> 0, () -> driver.invoke() == 0);

      Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
      started.removeAll(before);
      started.removeIf(thread -> !thread.getName().contains("aeron"));
      assertEquals(Set.of(), started);
    }
  }
}
