package io.hotpair.engine.replica;

import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.PinnedAgent;
import io.hotpair.transport.MediaDriverLauncher;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/** The threads of a replica: which agent runs on which. Closing it ends them, the last first. */
final class ReplicaThreads implements AutoCloseable {
  private final ReplicaContext context;
  private final Host host;
  private final MediaDriverLauncher driver;
  private final FailureLatch failure;
  private final Deque<AgentRunner> runners = new ArrayDeque<>();

  /** Ends the turns on a thread that is not this replica's own; null if there are none. */
  private AutoCloseable shared;

  /** Null unless the embedding program drives it. */
  private AgentInvoker invoker;

  ReplicaThreads(ReplicaContext context, MediaDriverLauncher driver, FailureLatch failure) {
    this.driver = driver;
    this.context = context;
    this.failure = failure;
    host = context.host();
  }

  /** The two duty cycles of the pipeline, on one thread or on one each. */
  void startDuties(Agent sequencing, Agent applying) {
    if (context.isDriven()) {
      Agent duty = new CompositeAgent(sequencing, applying);
      invoker = new AgentInvoker(failure::onError, null, duty);
      invoker.start();
    } else if (host.threads().isShared() && context.process() != null) {
      Agent duty = new CompositeAgent(sequencing, applying);
      shared = context.process().start(duty, failure::onError);
    } else if (host.threads().isShared()) {
      startDuty(new CompositeAgent(sequencing, applying), context.sequencingCore());
    } else {
      startDuty(applying, context.applyCore());
      startDuty(sequencing, context.sequencingCore());
    }
  }

  private void startDuty(Agent agent, int core) {
    IdleStrategy given = context.newIdleStrategy();
    IdleStrategy idle = given == null ? host.threads().idle().newStrategy(driver) : given;
    start(idle, new PinnedAgent(agent, core));
  }

  int doWork() {
    if (invoker == null) {
      throw new IllegalStateException("this replica has threads of its own");
    }
    return invoker.invoke();
  }

  /** Work that may take its time, on a thread of its own that mostly sleeps. */
  void startInBackground(Agent agent, long idleNs) {
    start(new SleepingIdleStrategy(idleNs), agent);
  }

  private void start(IdleStrategy idle, Agent agent) {
    AgentRunner runner = new AgentRunner(idle, failure::onError, null, agent);
    runners.push(runner);
    AgentRunner.startOnThread(runner, context.threadFactory());
  }

  @Override
  public void close() {
    while (!runners.isEmpty()) {
      CloseHelper.quietClose(runners.pop());
    }
    CloseHelper.quietCloseAll(shared, invoker);
    shared = null;
  }
}
