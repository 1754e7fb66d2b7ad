package io.hotpair.engine.harness.load;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.host.Host;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A load by one client of Hotpair, from its session to the last answer, for a thread of its own.
 */
public final class LoadRunner extends OpenLoop implements Runnable {
  private final Settings settings;
  private final LoadPlan plan;
  private volatile HotpairClient client;
  private volatile Throwable failure;
  private volatile boolean isDone;

  /** The settings are those of the pair; the source is closed by whoever opened it. */
  public LoadRunner(
      Settings settings, OperationSource source, LoadPlan plan, LoadObserver observer) {
    super(source, observer, SystemNanoClock.INSTANCE);
    this.settings = settings;
    this.plan = plan;
  }

  /** Connects, offers everything, waits for the answers, closes. Failures are kept for others. */
  @Override
  public void run() {
    try {
      IdleStrategy idle = Host.of(settings).threads().idle().newStrategy();
      connect(
          1,
          sink -> {
            HotpairTarget target = new HotpairTarget(new ClientContext().settings(settings), sink);
            client = target.client();
            return target;
          });
      run(plan, idle);
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      close();
      isDone = true;
    }
  }

  /** Whether {@link #run()} has ended; what it wrote can be seen then. */
  public boolean isDone() {
    return isDone;
  }

  /** Id of the client's session; 0 before it is open. */
  public long sessionId() {
    HotpairClient current = client;
    return current == null ? 0 : current.sessionId();
  }

  /** The client, closed; null if it never had a session. */
  public HotpairClient client() {
    return client;
  }

  /** Why the load ended early; null if it did not. */
  public String trouble() {
    Throwable cause = failure;
    if (cause == null) {
      return null;
    }
    boolean isForPeople = cause instanceof RuntimeException && cause.getMessage() != null;
    return isForPeople ? cause.getMessage() : "the client failed: " + cause;
  }
}
