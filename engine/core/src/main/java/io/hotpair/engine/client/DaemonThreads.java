package io.hotpair.engine.client;

/** The threads of an {@link AsyncClient}, which do not keep the JVM alive. */
final class DaemonThreads {
  private DaemonThreads() {}

  static Thread create(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  static void start(String name, Runnable task) {
    create(name, task).start();
  }
}
