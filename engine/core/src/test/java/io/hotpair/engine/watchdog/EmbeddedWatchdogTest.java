package io.hotpair.engine.watchdog;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.internal.host.PortSearch;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedWatchdogTest {
  private static final int LIFELINES = 50;

  @TempDir private Path directory;
  private final int portBase = PortSearch.findBase(1).orElseThrow();

  private Settings settings() {
    return Settings.defaults()
        .with(Setting.DIR, directory.resolve("watchdog"))
        .with(Setting.PORT_BASE, portBase);
  }

  @Test
  @Tag("slow")
  void shouldExplainHowToCreateAMissingRegisterAndThenCreateIt() throws Exception {
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    WatchdogContext context = new WatchdogContext().settings(settings());
    try (Watchdog watchdog = Watchdog.launch(context.failureHandler(failure::complete))) {
      String missing = failure.get(60, TimeUnit.SECONDS).getMessage();
      assertContains(
          missing, directory.resolve("watchdog/register").toString(), "hotpair.register.create");
      assertEquals(0, watchdog.view().version());
    }
    long version;
    try (Watchdog watchdog = Watchdog.launch(settings().with(Setting.REGISTER_CREATE, true))) {
      assertTrue(watchdog.isRunning());
      version = watchdog.view().version();
    }
    try (Watchdog watchdog = Watchdog.launch(settings())) {
      assertEquals(version, watchdog.view().version());
    }
  }

  @Test
  void shouldCloseFromItsListenerAndFromTwoOtherThreadsAtOnce() throws Exception {
    CompletableFuture<Watchdog> launched = new CompletableFuture<>();
    CompletableFuture<Void> closedByListener = new CompletableFuture<>();
    Settings creating = settings().with(Setting.REGISTER_CREATE, true);
    WatchdogContext context =
        new WatchdogContext()
            .settings(creating)
            .noticeListener((notice, isOver) -> {
              launched.join().close();
              closedByListener.complete(null);
            });
    Watchdog watchdog = Watchdog.launch(context);
    launched.complete(watchdog);
    watchdog.faults().onTaskFailed("test", new IllegalStateException("raises a notice"));
    closedByListener.get(60, TimeUnit.SECONDS);
    CompletableFuture<Void> concurrent = CompletableFuture.runAsync(watchdog::close);
    watchdog.close();
    concurrent.get(60, TimeUnit.SECONDS);
    assertFalse(watchdog.isRunning());
    try (Watchdog next = Watchdog.launch(settings())) {
      assertTrue(next.isRunning(), "the register and the ports were released");
    }
  }

  @Test
  void shouldLeaveNoTraceOfSettingsThatCannotBeUsed() {
    assertFails(
        SettingsException.class,
        () -> Watchdog.launch(settings().with(Setting.PATIENCE_FLOOR_US, "soon")),
        "hotpair.patience.floor.us");
    assertTrue(Files.notExists(directory.resolve("watchdog")));
  }

  @Test
  void shouldPassNoticesToTheApplication() throws Exception {
    CompletableFuture<String> told = new CompletableFuture<>();
    InetAddress address = InetAddress.getByName("127.0.0.1");
    try (ServerSocket taken = new ServerSocket(portBase + LIFELINES, 1, address);
        Watchdog watchdog =
            Watchdog.launch(
                new WatchdogContext()
                    .settings(settings().with(Setting.REGISTER_CREATE, true))
                    .noticeListener((notice, isOver) -> told.complete(notice.text())))) {
      String notice = told.get(10, TimeUnit.SECONDS);
      assertContains(
          notice,
          "LIVENESS_CONNECTION_DOWN: The watchdog cannot listen for liveness connections on"
              + " TCP",
          String.valueOf(taken.getLocalPort()));
      assertTrue(watchdog.isRunning());
    }
  }
}
