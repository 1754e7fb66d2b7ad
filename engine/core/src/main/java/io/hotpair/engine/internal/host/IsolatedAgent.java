package io.hotpair.engine.internal.host;

import io.hotpair.journal.JournalException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A background task that cannot damage the serving state. What it throws becomes a notice, and the
 * task runs again in its next cycle. A {@link JournalException} still stops the process, because
 * the disk may have lost what was written to it.
 */
public record IsolatedAgent(Agent agent, IsolatedFaults faults) implements Agent {
  @Override
  public void onStart() {
    agent.onStart();
  }

  @Override
  public int doWork() throws InterruptedException {
    try {
      return agent.doWork();
    } catch (JournalException | AgentTerminationException | InterruptedException e) {
      throw e;
    } catch (Throwable e) {
      // An interrupt means that the process is closing, which is no fault of the task.
      if (!Thread.currentThread().isInterrupted()) {
        faults.onTaskFailed(roleName(), e);
      }
      return 0;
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
