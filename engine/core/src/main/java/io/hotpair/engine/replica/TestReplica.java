package io.hotpair.engine.replica;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.internal.host.HostProcess;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A replica that a test can kill, pause and cut off within its own process: what the test kit's
 * {@code TestPair} is made of. It has a media driver and one duty thread of its own, and takes its
 * place without the waits that spare clients some milliseconds. One thread at a time.
 */
public final class TestReplica implements AutoCloseable {
  private final ReplicaContext context;
  private final ReplicaHost host;
  private final Replica replica;

  /** Ends the pause; null if there is none. */
  private AutoCloseable standing;

  /** Starts one, as {@link Replica#launch} does; that takes {@code hotpair.threads = shared}. */
  public TestReplica(ReplicaContext context) {
    this.context = context;
    host = ReplicaHost.launch(context.settings, 1);
    try {
      context.isInTest = true;
      replica = Replica.launch(context.host(host));
    } catch (RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /** The replica itself; closed with this. */
  public Replica replica() {
    return replica;
  }

  /** What is refused or degraded at the moment. */
  public List<Notice> notices() {
    return context.eventLog.notices().current();
  }

  /** From the next turn of its thread on nobody hears anything of it; it is yet to be closed. */
  public void kill() {
    replica.fallSilent();
  }

  /** Has its duty thread stand still until {@link #resume}. */
  public void pause() {
    if (standing == null) {
      CountDownLatch end = new CountDownLatch(1);
      AutoCloseable turns = host.process().start(new Standstill(end), error -> {});
      standing =
          () -> {
            end.countDown();
            turns.close();
          };
    }
  }

  /** Whether its duty thread stands still. */
  public boolean isPaused() {
    return standing != null;
  }

  /** Ends a pause, if there is one. */
  public void resume() {
    CloseHelper.close(standing);
    standing = null;
  }

  /** Loses what comes to these UDP ports, or hears it again. */
  public void cut(boolean isCut, int... ports) {
    HostProcess process = host.process();
    process.call(
        () -> {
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

  /** Holds the thread that it has a turn on, as a pause of the collector or of the host does. */
  private record Standstill(CountDownLatch end) implements Agent {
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
