package io.hotpair.engine.internal.host;

import io.hotpair.journal.JournalException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Wraps a background task that cannot damage the serving state. An exception from the task raises a
 * notice, and the task runs again in the next cycle. A {@link JournalException} still stops the
 * process, because the disk may have lost written data.
 */
public record IsolatedAgent(Agent agent, IsolatedFaults faults) implements AgentWrapper {

  @Override
  public int doWork() throws InterruptedException {
    try {
      return agent.doWork();
    } catch (JournalException | AgentTerminationException | InterruptedException e) {
      throw e;
    } catch (Throwable e) {
      // An interrupt means that the process is closing, which is no fault of the task.
      if (!Thread.currentThread().isInterrupted()) {
        report(e);
      }
      return 0;
    }
  }

  private void report(Throwable error) {
    try {
      faults.onTaskFailed(roleName(), error);
    } catch (Error e) {
      // A query can fill the heap for a while, and on both nodes. That must not stop them.
      OutOfMemory.rethrowOtherError(e);
    }
  }
}
