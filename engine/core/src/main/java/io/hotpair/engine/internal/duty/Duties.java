package io.hotpair.engine.internal.duty;

import io.hotpair.engine.internal.host.AgentWrapper;
import io.hotpair.engine.internal.threads.Pulse;
import io.hotpair.engine.kernel.node.Node;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Handles the termination of a replica's sequencing agent and apply agent. When either agent ends,
 * for any reason, the replica stops reporting its role. When both agents have ended, every pending
 * in-process operation gets its callback.
 */
final class Duties {
  /**
   * How long a shutdown waits for pending in-process operations. A healthy cluster answers them in
   * less than a millisecond. The timeout is long enough even if the standby fails meanwhile.
   */
  private static final long DRAIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long DRAIN_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Node node;
  private final FailureLatch failure;
  private final AtomicInteger running = new AtomicInteger();
  private volatile boolean isEndExpected;

  Duties(Node node, FailureLatch failure) {
    this.node = node;
    this.failure = failure;
  }

  /**
   * Wraps an agent to detect its termination, and to beat a pulse in each cycle. Wrap both the
   * sequencing agent and the apply agent before starting either of them.
   */
  Agent watch(Agent agent, Pulse pulse) {
    running.incrementAndGet();
    return new Watched(agent, pulse, this);
  }

  /** Marks the start of a shutdown, after which the end of an agent is not a failure. */
  void expectEnd() {
    isEndExpected = true;
  }

  /** Waits up to one second for the accepted in-process operations to be answered. */
  void drain() {
    long deadlineNs = System.nanoTime() + DRAIN_TIMEOUT_NS;
    while (node.inProcess().hasPending()
        && !failure.hasFailed()
        && System.nanoTime() - deadlineNs < 0) {
      LockSupport.parkNanos(DRAIN_CHECK_NS);
    }
  }

  private void onEnd(Agent agent) {
    node.sharedRole().stop();
    if (!isEndExpected) {
      failure.fail(
          new IllegalStateException(
              "The thread of "
                  + agent.roleName()
                  + " was interrupted, so this replica has stopped. Restart it. Stop a replica"
                  + " with close(), and do not leave the interrupt flag set in a callback."));
    }
    agent.onClose();
    if (running.decrementAndGet() == 0) {
      node.inProcess().end();
    }
  }

  private record Watched(Agent agent, Pulse pulse, Duties duties) implements AgentWrapper {

    @Override
    public int doWork() throws Exception {
      pulse.beat();
      try {
        return agent.doWork();
      } catch (Error e) {
        // Agrona would end the thread without calling onClose.
        duties.failure.fail(e);
        throw new AgentTerminationException(e);
      }
    }

    @Override
    public void onClose() {
      duties.onEnd(agent);
    }
  }
}
