package io.hotpair.kit;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.agrona.CloseHelper;

/**
 * The watchdog of a {@link TestPair}, with its own media driver. Call this class on the test's
 * thread.
 */
final class TestWatchdog implements AutoCloseable {
  private final EventLog log;
  private final HostProcess process;
  private final RunningWatchdog running;
  private volatile Throwable failure;

  TestWatchdog(Settings settings) {
    WatchdogSettings read = WatchdogSettings.read(settings);
    try {
      log = EventLog.open(Path.of(settings.get(Setting.DIR)).resolve("events.jsonl"), "watchdog");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    HostProcess started = null;
    try {
      started = HostProcess.ofWatchdogs(settings, 1);
      WatchdogErrors errors = new WatchdogErrors(log, error -> failure = error);
      running = RunningWatchdog.launch(read, log, errors, started, SuccessorPreference.NONE);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(started, log);
      throw e;
    }
    process = started;
  }

  /** Returns the error that stopped the watchdog, or null. */
  Throwable failure() {
    return failure;
  }

  /**
   * Returns the current view. The view is read between duty cycles, because nodes may receive a new
   * view while a cycle is still running.
   */
  View view() {
    return process.call(running::view);
  }

  /** Promotes a node by force. Returns false if the watchdog has no heartbeat of that node yet. */
  boolean force(int nodeId) {
    try {
      running.force(nodeId).join();
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof IllegalStateException) {
        return false;
      }
      throw e;
    }
  }

  /** Starts or stops dropping the packets that arrive on a port. */
  void cut(boolean isCut, int port) {
    process.call(() -> {
      process.driver().cut(port, isCut);
      return null;
    });
  }

  @Override
  public void close() {
    CloseHelper.closeAll(running, process, log);
  }
}
