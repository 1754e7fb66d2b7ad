package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.host.Host;
import java.util.function.Function;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs a load with one Hotpair client, from opening the session to the last answer. Run it on a
 * dedicated thread.
 */
public final class LoadRunner extends OpenLoop implements Runnable {
  /** Decides on the load once the session is open. It is called on the load thread. */
  public interface Planner {
    /**
     * Returns the plan.
     *
     * @param load runs a preliminary load in the same session, and waits for its answers
     */
    LoadPlan plan(Function<LoadPlan, LoadResult> load);
  }

  private final Settings settings;
  private final Planner planner;
  private volatile HotpairClient client;
  private volatile Throwable failure;
  private volatile boolean isDone;

  /**
   * Creates a runner for the cluster that the settings describe. The caller must close the source.
   */
  public LoadRunner(
      Settings settings, OperationSource source, LoadPlan plan, LoadObserver observer) {
    this(settings, source, load -> plan, observer);
  }

  /** Creates a runner whose plan depends on preliminary loads. */
  public LoadRunner(
      Settings settings, OperationSource source, Planner planner, LoadObserver observer) {
    super(source, observer, SystemNanoClock.INSTANCE);
    this.settings = settings;
    this.planner = planner;
  }

  /**
   * Connects, sends all operations, waits for the answers, and closes the client. A failure is not
   * thrown, but is reported by {@link #trouble}.
   */
  @Override
  public void run() {
    try {
      IdleStrategy idle = Host.of(settings).threads().idle().newStrategy();
      connect(
          1,
          sink -> {
            HotpairTarget target =
                new HotpairTarget(new ClientContext().settings(settings), sink, this::isStopping);
            client = target.client();
            return target;
          });
      run(planner.plan(step -> run(step, idle)), idle);
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      close();
      isDone = true;
    }
  }

  /**
   * Returns whether {@link #run()} has finished. If so, its results are visible to the calling
   * thread.
   */
  public boolean isDone() {
    return isDone;
  }

  /** Returns the client's session id, or 0 before the session is open. */
  public long sessionId() {
    HotpairClient current = client;
    return current == null ? 0 : current.sessionId();
  }

  /**
   * Returns the client, or null if it never opened a session. The client is closed when the load
   * ends.
   */
  public HotpairClient client() {
    return client;
  }

  /** Returns the reason why the load failed, or null if it did not fail. */
  public String trouble() {
    Throwable cause = failure;
    if (cause == null) {
      return null;
    }
    boolean hasUserMessage = cause instanceof RuntimeException && cause.getMessage() != null;
    return hasUserMessage ? cause.getMessage() : "the client failed: " + cause;
  }
}
