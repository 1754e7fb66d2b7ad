package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.snapshot.RestoreChecks;
import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A replica that a test can kill, pause and partition within the test's own process. The test kit's
 * {@code TestPair} is built on this class.
 *
 * <p>A test replica has its own media driver and duty threads. It skips the warm-up and the startup
 * delays, so that it gets its role quickly. Not thread-safe.
 */
public final class TestReplica implements AutoCloseable {
  private final ReplicaContext context;
  private final ReplicaHost host;
  private final Replica replica;

  /**
   * The handle of the current pause, or null if the replica is not paused. Closing the handle
   * resumes the replica.
   */
  private AutoCloseable activePause;

  /**
   * Starts a replica, as {@link Replica#launch} does. {@link #pause} and {@link #cut} require
   * {@code hotpair.threads = shared}.
   */
  public TestReplica(ReplicaContext context) {
    this.context = context;
    host = ReplicaHost.launch(context.settings, 1);
    try {
      context.profile = context.profile.withoutDelays();
      replica = Replica.launch(context.host(host).set(Setting.WARM_UP, WarmUpMode.OFF));
    } catch (RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /**
   * Starts a replica that compares its instance with a new one whenever it has read a peer's
   * snapshot.
   *
   * @param services returns a new, empty instance on every call.
   * @param onFault receives the cause of a difference, on a background thread.
   */
  public static TestReplica checkingRestores(
      ReplicaContext context, Supplier<ReplicatedService> services, Consumer<String> onFault) {
    int window = context.settings.getInt(Setting.SESSION_WINDOW);
    context.restorer = new RestoreChecks(services, window).ofCatchUps(onFault);
    return new TestReplica(context);
  }

  /** Returns the underlying replica, which is closed together with this object. */
  public Replica replica() {
    return replica;
  }

  /**
   * Reports each later read of the service outside an operation, a query or a snapshot frame.
   *
   * @param listener receives a phrase that starts with "reads", on the service's thread.
   */
  public void watchReads(Consumer<String> listener) {
    replica.watchReads(listener);
  }

  /**
   * Returns whether the service has a pending timer whose deadline is not after the given time. The
   * replica must not be paused, and needs {@code hotpair.threads = shared}.
   */
  public boolean hasTimerDueAt(long timeNs) {
    return host.process().call(() -> replica.hasTimerDueAt(timeNs));
  }

  /** Returns the replica's active notices. */
  public List<Notice> notices() {
    return context.eventLog.notices().current();
  }

  /**
   * Simulates a crash. The replica sends nothing from its next duty cycle on. You must still close
   * it.
   */
  public void kill() {
    replica.simulateCrash();
  }

  /** Pauses the replica's duty thread until {@link #resume} is called. */
  public void pause() {
    if (activePause == null) {
      CountDownLatch end = new CountDownLatch(1);
      AutoCloseable turns = host.process().start(new PauseAgent(end), error -> {});
      activePause =
          () -> {
            end.countDown();
            turns.close();
          };
    }
  }

  /** Returns whether the replica's duty thread is paused. */
  public boolean isPaused() {
    return activePause != null;
  }

  /** Resumes the duty thread. Does nothing if the thread is not paused. */
  public void resume() {
    CloseHelper.close(activePause);
    activePause = null;
  }

  /**
   * Simulates or heals a network partition.
   *
   * @param isCut true to drop all datagrams that arrive on the ports, false to receive them again.
   * @param ports the UDP ports.
   */
  public void cut(boolean isCut, int... ports) {
    HostProcess process = host.process();
    process.call(() -> {
      for (int port : ports) {
        process.driver().cut(port, isCut);
      }
      return null;
    });
  }

  @Override
  public void close() {
    resume();
    CloseHelper.closeAll(replica, host);
  }

  /** Blocks the thread that runs it, as a garbage collection pause or a stalled host would. */
  private record PauseAgent(CountDownLatch end) implements Agent {
    @Override
    public int doWork() throws InterruptedException {
      end.await();
      throw new AgentTerminationException();
    }

    @Override
    public String roleName() {
      return "hotpair-standing";
    }
  }
}
