package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.channel.DriverSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps the system clock while a media driver and its client check each other's heartbeats. */
@Tag("slow")
class ClockStepTest {
  private static final long STEP_MS = TimeUnit.HOURS.toMillis(2);

  /** Long enough for several liveness checks. */
  private static final long AFTERWARDS_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

  @TempDir private Path base;
  private final AtomicLong offsetMs = new AtomicLong();
  private final EpochClock systemClock = () -> System.currentTimeMillis() + offsetMs.get();
  private final List<Throwable> errors = new ArrayList<>();
  private MediaDriver external;
  private MediaDriverLauncher user;

  @AfterEach
  void close() {
    CloseHelper.closeAll(user, external);
  }

  private MediaDriverContext context() {
    MediaDriverContext context =
        new MediaDriverContext()
            .name("clock-step")
            .baseDirectory(base)
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(errors::add);
    context.systemClock = systemClock;
    return context;
  }

  private void assertLivesAfterStep(long stepMs, Runnable driver) {
    turn(driver);
    offsetMs.addAndGet(stepMs);
    turn(driver);
    assertFalse(user.isLost());
    assertEquals(List.of(), errors);
  }

  private void turn(Runnable driver) {
    long endNs = System.nanoTime() + AFTERWARDS_NS;
    while (System.nanoTime() - endNs < 0) {
      user.invoke();
      driver.run();
      LockSupport.parkNanos(100_000);
    }
  }

  @Test
  void shouldKeepRunningWithTheEmbeddedDriver() {
    MediaDriverContext context = context();
    context.driverAdjustment(driver ->
        driver.epochClock(driver.epochClock() == null ? systemClock : driver.epochClock()));
    context.clientAdjustment =
        client ->
            client.epochClock(client.epochClock() == null ? systemClock : client.epochClock());
    user = MediaDriverLauncher.launch(context);
    assertLivesAfterStep(STEP_MS, () -> {});
    assertLivesAfterStep(-2 * STEP_MS, () -> {});
  }

  @Test
  void shouldKeepRunningWithAnExternalDriverThatUsesTheSystemClock() {
    external =
        MediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(base.resolve("external").toString())
                .epochClock(systemClock)
                .threadingMode(ThreadingMode.INVOKER));
    MediaDriverContext context = context().externalDirectory(base.resolve("external"));
    Thread driving = new Thread(this::driveUntilInterrupted);
    driving.start(); // the launch blocks until the driver responds
    try {
      user = MediaDriverLauncher.launch(context);
    } finally {
      driving.interrupt();
      join(driving);
    }
    Runnable driver = () -> external.sharedAgentInvoker().invoke();
    assertLivesAfterStep(STEP_MS, driver);
    assertLivesAfterStep(-2 * STEP_MS, driver);
    assertLivesAfterStep(STEP_MS, driver);
  }

  private void driveUntilInterrupted() {
    while (!Thread.currentThread().isInterrupted()) {
      external.sharedAgentInvoker().invoke();
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Without file locks, only the heartbeat shows that a driver in another container is alive. */
  @Test
  void shouldKeepTheDirectoryOfALiveDriverWithASkewedClock() {
    String prefix = "hotpair-" + System.getProperty("user.name", "unknown") + "-clock-step-";
    Path dead = base.resolve(prefix + "999999999-0b0b0b0b");
    Path living = base.resolve(prefix + "999999999-0a0a0a0a");
    offsetMs.set(-STEP_MS);
    launchWithThread(dead).close();
    external = launchWithThread(living);
    DriverDirectory.claim(base, "clock-step").close();
    assertTrue(Files.exists(living));
    assertFalse(Files.exists(dead));
  }

  private MediaDriver launchWithThread(Path directory) {
    return MediaDriver.launch(
        DriverSettings.apply(new MediaDriver.Context())
            .aeronDirectoryName(directory.toString())
            .epochClock(systemClock)
            .threadingMode(ThreadingMode.SHARED));
  }
}
