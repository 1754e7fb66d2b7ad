package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.warmup.SenderClients.TakenName;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs a load with one Hotpair client for each sender, from opening the session to the last answer.
 * Run it on a dedicated thread.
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
  private final OperationSource source;
  private final LoadObserver observer;
  private final QueryCounts queries = new QueryCounts();
  private Supplier<List<HotpairClient>> clients = List::of;
  private TakenName takenName = TakenName.YIELD;
  private volatile long sessionId;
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
    this.source = source;
    this.observer = observer;
  }

  /** Lets the senders fence other programs. Call this before {@link #run}. */
  public void takeOverNames() {
    takenName = TakenName.TAKE_OVER;
  }

  /**
   * Connects, sends all operations, waits for the answers, and closes the client. A failure is not
   * thrown, but is reported by {@link #trouble}.
   */
  @Override
  public void run() {
    try {
      IdleStrategy idle = Host.of(settings).threads().idle().newStrategy();
      connect(1, this::open);
      sessionId = clients.get().get(0).sessionId();
      run(planner.plan(step -> run(step, idle)), idle);
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      close();
      isDone = true;
    }
  }

  private LoadTarget open(LoadTarget.AnswerSink sink) {
    if (source.senders().isEmpty()) {
      HotpairTarget target =
          new HotpairTarget(
              new ClientContext().settings(settings), sink, queries, this::isStopping);
      clients = () -> List.of(target.client());
      return target;
    }
    SendersTarget target =
        new SendersTarget(settings, source, takenName, sink, observer, queries, this::isStopping);
    clients = target::clients;
    return target;
  }

  /**
   * Returns whether {@link #run()} has finished. If so, its results are visible to the calling
   * thread.
   */
  public boolean isDone() {
    return isDone;
  }

  /** Returns the first session's id, or 0 before the session is open. */
  public long sessionId() {
    return sessionId;
  }

  public QueryCounts queries() {
    return queries;
  }

  /** Adds up a counter of each sender's last client. Call this after the load. */
  public long sum(ToLongFunction<HotpairClient> counter) {
    return clients.get().stream().mapToLong(counter).sum();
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
