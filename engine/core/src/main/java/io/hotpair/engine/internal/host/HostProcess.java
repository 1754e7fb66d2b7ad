package io.hotpair.engine.internal.host;

import io.aeron.exceptions.AeronException;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.transport.MediaDriverLauncher;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * What the replicas, or the watchdogs, of one process share: a media driver and, where threads are
 * shared, the thread that does all duties. Any thread may call it.
 */
public final class HostProcess implements AutoCloseable {
  /** The handler of the component whose agent the current thread is running, or null. */
  private static final ThreadLocal<ErrorHandler> RUNNING = new ThreadLocal<>();

  private final List<ErrorHandler> listeners = new CopyOnWriteArrayList<>();
  private final CloseOnce closer = new CloseOnce(this::release);
  private boolean isClosed;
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
        settings.getInt(Setting.CPU_SEQUENCER));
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

  /**
   * Aeron passes what a message handler throws to the driver's one error handler. Such an
   * exception, a divergence for example, concerns only the component that was polling.
   */
  private void onError(Throwable error) {
    ErrorHandler polling = RUNNING.get();
    boolean isFromHandler =
        error instanceof Exception
            && !(error instanceof AeronException || error instanceof AgentTerminationException);
    if (polling != null && isFromHandler) {
      polling.onError(error);
    } else {
      listeners.forEach(listener -> listener.onError(error));
    }
  }

  /** Wraps an agent so that what its message handlers throw goes to one component only. */
  public static Agent attribute(Agent agent, ErrorHandler errorHandler) {
    return new Attributed(agent, errorHandler);
  }

  /** Open until this is closed. */
  public MediaDriverLauncher driver() {
    return driver;
  }

  /**
   * Registers a component, which receives the media driver's errors on any thread. The driver stays
   * open until every registration is closed.
   *
   * @throws IllegalStateException if this was closed.
   */
  public synchronized AutoCloseable listen(ErrorHandler listener) {
    if (isClosed) {
      throw new IllegalStateException("This ReplicaHost is closed. Launch another one.");
    }
    listeners.add(listener);
    return () -> {
      listeners.remove(listener);
      closeIfUnused();
    };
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
    Agent attributed = attribute(agent, errorHandler);
    duties.add(attributed, errorHandler);
    return () -> duties.remove(attributed);
  }

  /** Takes effect with the last component, whose threads would otherwise use unmapped buffers. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    closeIfUnused();
  }

  private void closeIfUnused() {
    synchronized (this) {
      if (!isClosed || !listeners.isEmpty()) {
        return;
      }
    }
    closer.close();
  }

  private void release() {
    CloseHelper.quietCloseAll(duties, driver);
  }

  private record Attributed(Agent agent, ErrorHandler handler) implements Agent {
    @Override
    public void onStart() {
      agent.onStart();
    }

    @Override
    public int doWork() throws Exception {
      RUNNING.set(handler);
      try {
        return agent.doWork();
      } finally {
        RUNNING.set(null); // remove() would allocate in the next cycle
      }
    }

    @Override
    public void onClose() {
      agent.onClose();
    }

    @Override
    public String roleName() {
      return agent.roleName();
    }
  }
}
