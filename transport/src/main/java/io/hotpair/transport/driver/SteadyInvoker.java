package io.hotpair.transport.driver;

import java.util.function.IntSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Runs an agent of Aeron on the application's threads. Agrona's invoker stops for good, without a
 * word, once it meets an interrupt. This one carries on, and leaves the interrupt to the
 * application. It also lets only one thread in at a time, because any thread may close a client.
 */
final class SteadyInvoker extends AgentInvoker {
  private final AgentInvoker owner;
  private final ErrorHandler errorHandler;
  private final IntSupplier afterwards;

  /** {@code owner} has started the agent, and closes it. */
  SteadyInvoker(AgentInvoker owner, ErrorHandler errorHandler) {
    this(owner, errorHandler, () -> 0);
  }

  /** {@code afterwards} runs after each duty cycle, and returns its work count. */
  SteadyInvoker(AgentInvoker owner, ErrorHandler errorHandler, IntSupplier afterwards) {
    super(errorHandler, null, owner.agent());
    this.afterwards = afterwards;
    this.owner = owner;
    this.errorHandler = errorHandler;
  }

  @Override
  public synchronized int invoke() {
    return invoke(agent());
  }

  /** Returns whether the agent is open. Afterwards, its memory is no longer mapped. */
  boolean isOpen() {
    return owner.isRunning();
  }

  /** Runs one part of the agent. The caller holds this object's monitor. */
  int invoke(Agent part) {
    if (!owner.isRunning()) {
      return 0;
    }
    boolean wasInterrupted = Thread.interrupted(); // it would close the files of new streams
    try {
      return part.doWork() + afterwards.getAsInt();
    } catch (AgentTerminationException e) {
      errorHandler.onError(e);
      owner.close();
    } catch (Exception e) {
      errorHandler.onError(e);
    } catch (Error e) {
      errorHandler.onError(e);
      throw e;
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
    return 0;
  }
}
