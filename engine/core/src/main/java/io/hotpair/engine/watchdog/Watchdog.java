package io.hotpair.engine.watchdog;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.FailureHandlerThread;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.protocol.View;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/**
 * The watchdog of a pair, embedded: hears the nodes' heartbeats, keeps the register of who may
 * carry on, and tells the nodes. Any thread may call its methods.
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
   * Starts a watchdog with an event log of its own.
   *
   * @param settings in force; {@code hotpair.register.create} makes the register of a new pair.
   * @return the running watchdog.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if the register cannot be used; it names the file and the way out.
   */
  public static Watchdog launch(Settings settings) {
    return launch(new WatchdogContext().settings(settings));
  }

  /**
   * Starts a watchdog.
   *
   * @param context what to run.
   * @return the running watchdog.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if the register cannot be used; it names the file and the way out.
   */
  public static Watchdog launch(WatchdogContext context) {
    return launch(context, RunningWatchdog::launch);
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

  /**
   * Who carries on, as of about a millisecond ago.
   *
   * @return the view in the register.
   */
  public View view() {
    return running.view();
  }

  /**
   * Whether it still runs: it stops by itself when the register or the driver fails.
   *
   * @return false once it has stopped.
   */
  public boolean isRunning() {
    return running.isRunning();
  }

  /**
   * Makes a node primary alone because an operator says so, whatever may be lost: only for when the
   * others will never come back. The events say what that is.
   *
   * @param nodeId to promote; it must be running. If its process has yet to register, the result
   *     waits for that for up to five seconds.
   * @return completes with the new view, or with an {@link IllegalArgumentException} or {@link
   *     IllegalStateException} that says what is wrong. If the register cannot be written, it
   *     completes with that failure and the watchdog stops.
   */
  public CompletableFuture<View> force(int nodeId) {
    return running.force(nodeId);
  }

  /**
   * Makes another node primary while all live: before a reboot of the primary's host, for instance.
   * Nothing is lost, whatever happens meanwhile.
   *
   * @param nodeId to be primary; it must be hot.
   * @return completes with the new view, or with an {@link IllegalArgumentException} or {@link
   *     IllegalStateException} that says why not.
   */
  public CompletableFuture<View> move(int nodeId) {
    return running.move(-1, nodeId);
  }

  /**
   * Lets in the process that waits as a node because its directory came back in another place, as
   * with a volume that moved to another host.
   *
   * @param nodeId that waits.
   * @return completes with the view, or with an exception that says what is wrong.
   */
  public CompletableFuture<View> accept(int nodeId) {
    return running.carryOut(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT, nodeId, OperatorDecision.UNNAMED));
  }

  /**
   * Confirms that this register, which was copied or moved, is the one from now on, and that the
   * watchdog that had it before is stopped.
   *
   * @param version of the register's view, from {@link #view}.
   * @return completes with the view, or with an exception that says what is wrong.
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
   * until the watchdog is closed, unless a listener or a stage of a returned future calls it.
   */
  @Override
  public void close() {
    closer.close();
  }
}
