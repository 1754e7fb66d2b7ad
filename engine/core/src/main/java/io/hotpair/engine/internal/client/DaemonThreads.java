package io.hotpair.engine.internal.client;

/**
 * The threads of an {@link io.hotpair.engine.client.AsyncClient}, which do not keep the JVM alive.
 */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static Thread create(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  public static void start(String name, Runnable task) {
    create(name, task).start();
  }
}
