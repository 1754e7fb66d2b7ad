package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.transport.MediaDriverLauncher;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;

/**
 * What the replicas, or the watchdogs, of one process share: a media driver and, where threads are
 * shared, the thread that does all duties. Any thread may call it.
 */
public final class HostProcess implements AutoCloseable {
  private final List<ErrorHandler> listeners = new CopyOnWriteArrayList<>();
  private final MediaDriverLauncher driver;

  /** Null where each replica has threads of its own. */
  private final DutyThread duties;

  private HostProcess(
      Function<ErrorHandler, MediaDriverLauncher> launcher, IdleMode idle, int core) {
    driver = launcher.apply(this::onError);
    duties =
        idle == null
            ? null
            : new DutyThread(idle.newStrategy(driver), this::onError, core, driver::wake);
  }

  /**
   * Starts what replicas share.
   *
   * @throws io.hotpair.engine.config.SettingsException if one of them cannot be used.
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started.
   */
  public static HostProcess ofReplicas(Settings settings, int components) {
    Host host = Host.of(settings);
    return new HostProcess(
        onError -> host.driver().forComponents(components, onError),
        host.threads().isShared() ? host.threads().idle() : null,
        PinnedAgent.coreOf(settings, Setting.CPU_SEQUENCER));
  }

  /**
   * Starts what watchdogs share.
   *
   * @throws io.hotpair.engine.config.SettingsException if one of them cannot be used.
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started.
   */
  public static HostProcess ofWatchdogs(Settings settings, int components) {
    Host host = Host.of(settings);
    return new HostProcess(
        onError -> host.driver().forWatchdogs(components, onError),
        IdleMode.of(settings, Setting.WATCHDOG_IDLE),
        PinnedAgent.ANY_CORE);
  }

  /** Whether all duties have one thread. */
  public boolean hasDutyThread() {
    return duties != null;
  }

  private void onError(Throwable error) {
    listeners.forEach(listener -> listener.onError(error));
  }

  /** Open until this is closed. */
  public MediaDriverLauncher driver() {
    return driver;
  }

  /** Tells of the media driver's troubles from now on, on any thread. */
  public AutoCloseable listen(ErrorHandler listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /**
   * Does what uses the media driver's client and waits for it: in the thread that drives it, if
   * there is one, as two may not.
   */
  public <T> T call(Callable<T> work) {
    return duties == null ? inPlace(work) : duties.call(work);
  }

  /** Does work that throws nothing checked, in the calling thread. */
  public static <T> T inPlace(Callable<T> work) {
    try {
      return work.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Gives an agent its turns on the thread that all share.
   *
   * @param errorHandler told what it throws; it goes on unless that is an {@link
   *     org.agrona.concurrent.AgentTerminationException}.
   * @return ends that; the agent has had its last turn when it returns.
   */
  public AutoCloseable start(Agent agent, ErrorHandler errorHandler) {
    duties.add(agent, errorHandler);
    return () -> duties.remove(agent);
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(duties, driver);
  }
}
