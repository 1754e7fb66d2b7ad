package io.hotpair.engine.replica;

import io.hotpair.engine.internal.host.HostProcess;
import java.util.concurrent.CountDownLatch;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/** Has a node's duty thread stand still, as a pause of the collector or of the host does. */
final class StandingThread implements Agent, AutoCloseable {
  private final CountDownLatch end = new CountDownLatch(1);
  private AutoCloseable turns;

  private StandingThread() {}

  /** The thread stands still from its next turn on. */
  static StandingThread of(HostProcess process) {
    StandingThread standing = new StandingThread();
    standing.turns = process.start(standing, error -> {});
    return standing;
  }

  @Override
  public int doWork() throws InterruptedException {
    end.await();
    throw new AgentTerminationException();
  }

  @Override
  public String roleName() {
    return "hotpair-standing";
  }

  /** The thread goes on. */
  @Override
  public void close() {
    end.countDown();
    CloseHelper.close(turns);
  }
}
