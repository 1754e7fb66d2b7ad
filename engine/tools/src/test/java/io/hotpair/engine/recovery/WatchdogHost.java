package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** The host of a watchdog. */
final class WatchdogHost {
  /** A tenth of the usual timeout, which no setting changes. A needless takeover loses nothing. */
  private static final long TAKEOVER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

  final Path root;
  private final HostLog log;
  private Settings settings;
  private RunningWatchdog process;
  private volatile Throwable failure;

  WatchdogHost(Path root, Settings cluster, Layout layout) {
    this.root = root;
    log = new HostLog(root);
    settings =
        cluster
            .with(Setting.DIR, layout.watchdogDirectory(root))
            .with(Setting.WATCHDOG_ID, 0)
            // Every lost register in the walk is a chance to create a second cluster by mistake
            // (W9).
            .with(Setting.REGISTER_BOOTSTRAP, true);
  }

  Settings settings() {
    return settings;
  }

  int id() {
    return settings.getInt(Setting.WATCHDOG_ID);
  }

  void start(int id) throws IOException {
    settings = settings.with(Setting.WATCHDOG_ID, id);
    launch(WatchdogSettings.read(settings));
  }

  /** Starts the watchdog as {@code --create-for} does. */
  void createFor(String clusterId) throws IOException {
    launch(WatchdogSettings.read(settings, Long.parseUnsignedLong(clusterId, 16)));
  }

  private void launch(WatchdogSettings read) throws IOException {
    read.timings().warmUpNs(0);
    if (settings.get(Setting.SITES).isBlank()) { // heartbeats between sites need the usual timeout
      read.timings().takeoverPatienceNs(TAKEOVER_TIMEOUT_NS);
    }
    EventLog events = log.open();
    process =
        RunningWatchdog.launch(read, events, new WatchdogErrors(events, error -> failure = error));
  }

  /** Tries once what {@code --force} repeats, and returns whether the node was promoted. */
  boolean force(int nodeId) {
    return process
        .carryOut(
            new OperatorDecision(OperatorDecision.Kind.FORCE, nodeId, OperatorDecision.UNNAMED))
        .handle((view, refusal) -> refusal == null)
        .join();
  }

  WatchdogState state() {
    String state = log.last("stateChanged", "to");
    return state.isEmpty() ? WatchdogState.STARTING : WatchdogState.valueOf(state);
  }

  boolean isActiveIn(View view) {
    return process.view().equals(view) && state() == WatchdogState.ACTIVE;
  }

  boolean reportsConflict() {
    return log.notices().toString().contains(NoticeCode.TIMELINE_CONFLICT.name());
  }

  void supervise() {
    if (failure != null) {
      throw new AssertionError(root.getFileName() + " has stopped: " + failure, failure);
    }
  }

  void stop() {
    CloseHelper.closeAll(process, log);
    process = null;
  }

  @Override
  public String toString() {
    return root.getFileName()
        + ": "
        + (process == null ? "stopped" : state() + " " + process.view() + " " + log.notices());
  }
}
