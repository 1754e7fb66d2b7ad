package io.hotpair.engine.watchdog;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.FailureHandlerThread;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.protocol.View;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/**
 * An embedded watchdog, which is the arbiter (witness) of one cluster. The watchdog receives the
 * nodes' heartbeats and decides which nodes are members and which node is primary. It stores this
 * view in a file, the register, and publishes it to the nodes. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
  private final RunningWatchdog running;
  private final IsolatedFaults faults;
  private final CloseOnce closer;

  private Watchdog(RunningWatchdog running, IsolatedFaults faults, EventLog ownEventLog) {
    this.running = running;
    this.faults = faults;
    closer = new CloseOnce(() -> CloseHelper.closeAll(running, ownEventLog));
  }

  /**
   * Starts a watchdog that opens its own event log.
   *
   * @param settings the settings. For a new cluster, set {@code hotpair.register.create} to create
   *     the register.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if the register cannot be used. The message names the file and the
   *     remedy.
   */
  public static Watchdog launch(Settings settings) {
    return launch(new WatchdogContext().settings(settings));
  }

  /**
   * Starts a watchdog with the settings and listeners of a context.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if the register cannot be used. The message names the file and the
   *     remedy.
   */
  public static Watchdog launch(WatchdogContext context) {
    return Interrupts.deferredDuring(() -> launch(context, RunningWatchdog::launch));
  }

  static Watchdog launch(WatchdogContext context, RunningWatchdog.Launcher launcher) {
    WatchdogSettings settings = WatchdogSettings.read(context.settings());
    EventLog log = context.openEventLog();
    EventLog ownLog = context.isOwnEventLog() ? log : null;
    if (!context.settings().warnings().isEmpty()) {
      log.notices()
          .raise(
              NoticeCode.SETTING_IGNORED,
              "settings",
              String.join(" ", context.settings().warnings()));
    }
    try {
      IsolatedFaults faults = new IsolatedFaults(log);
      WatchdogErrors errors =
          new WatchdogErrors(log, new FailureHandlerThread(context.failureHandler(), faults));
      return new Watchdog(launcher.launch(settings, log, errors), faults, ownLog);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(ownLog);
      throw e;
    }
  }

  /** Returns the view that is stored in the register. The result may be about a millisecond old. */
  public View view() {
    return running.view();
  }

  /**
   * Returns whether the watchdog is running. The watchdog stops by itself if the register or the
   * media driver fails.
   */
  public boolean isRunning() {
    return running.isRunning();
  }

  /**
   * Performs a forced promotion, which makes a node the primary and the only member. This can lose
   * committed operations, and the event log reports what may be lost. Use this method only if the
   * other nodes will never return.
   *
   * @param nodeId the node to promote, which must be running. If its process has not registered
   *     yet, the promotion waits up to five seconds for the registration.
   * @return a future for the new view. If the promotion is refused, the future fails with an {@link
   *     IllegalArgumentException} or {@link IllegalStateException} that gives the reason. If the
   *     register cannot be written, the future fails with that error and the watchdog stops.
   */
  public CompletableFuture<View> force(int nodeId) {
    return running.force(nodeId);
  }

  /**
   * Performs a switchover, which moves the primary role to a hot standby while all nodes are
   * running. Use it before rebooting the primary's host, for example. A switchover loses no
   * operations, even if a failure interrupts it.
   *
   * @param nodeId the new primary, which must be a hot standby.
   * @return a future for the new view. If the switchover is refused, the future fails with an
   *     {@link IllegalArgumentException} or {@link IllegalStateException} that gives the reason.
   */
  public CompletableFuture<View> move(int nodeId) {
    return running.move(-1, nodeId);
  }

  /**
   * Accepts a node that is waiting for an operator because its directory has moved. This happens,
   * for example, when the node's volume is attached to another host.
   *
   * @return a future for the view. If the request is refused, the future fails with an exception
   *     that gives the reason.
   */
  public CompletableFuture<View> accept(int nodeId) {
    return running.carryOut(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT, nodeId, OperatorDecision.UNNAMED));
  }

  /**
   * Confirms that this watchdog's register is the authoritative one, after the register was copied
   * or moved. By calling this method, you also confirm that the watchdog that used the register
   * before has stopped.
   *
   * @param version the version of the register's view, from {@link #view}.
   * @return a future for the view. If the request is refused, the future fails with an exception
   *     that gives the reason.
   */
  public CompletableFuture<View> acceptRegister(long version) {
    return running.carryOut(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT_REGISTER, -1, version));
  }

  IsolatedFaults faults() {
    return faults;
  }

  /**
   * Stops the watchdog. Any thread may call this method, more than once and concurrently. It waits
   * until the watchdog is closed, unless it is called from a listener or from a callback of one of
   * the watchdog's futures.
   */
  @Override
  public void close() {
    closer.close();
  }
}
