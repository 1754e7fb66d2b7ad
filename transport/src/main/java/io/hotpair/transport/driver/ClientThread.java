package io.hotpair.transport.driver;

import io.hotpair.transport.memory.ClientCapacity;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Runs an Aeron client on a background thread. Aeron refuses to start its own client thread when
 * the driver is in invoker mode. The client's lock allows other threads to call the client
 * concurrently.
 */
final class ClientThread implements Agent, AutoCloseable {
  /**
   * The sleep between duty cycles (Aeron: 16 ms). It delays nothing urgent, because a node opens
   * its urgent streams in advance.
   */
  private static final long IDLE_MS = 10;

  private final AeronClientInvoker client;

  /** Null if this process serves no clients. */
  private final ClientCapacity room;

  private final AgentRunner runner;

  private ClientThread(AeronClientInvoker client, ClientCapacity room, ErrorHandler errorHandler) {
    this.client = client;
    this.room = room;
    runner = new AgentRunner(new SleepingMillisIdleStrategy(IDLE_MS), errorHandler, null, this);
  }

  static ClientThread start(
      AeronClientInvoker client, ClientCapacity room, ErrorHandler errorHandler) {
    ClientThread thread = new ClientThread(client, room, errorHandler);
    AgentRunner.startOnThread(
        thread.runner,
        task -> {
          Thread daemon = new Thread(task);
          daemon.setDaemon(true);
          return daemon;
        });
    return thread;
  }

  @Override
  public int doWork() {
    int work = client.invoke();
    if (room != null && !client.isLost()) {
      room.sample();
    }
    return work;
  }

  @Override
  public String roleName() {
    return "hotpair-aeron";
  }

  /** Stops the thread and waits for it to end. */
  @Override
  public void close() {
    CloseHelper.quietClose(runner);
  }
}
