package io.hotpair.engine.operator.commands;

/** A node or a watchdog that runs inside a process until it is stopped. */
interface Server {
  /** Returns the name to use in messages. */
  String title();

  /**
   * Runs the server until it ends. Returns the cause of its failure, or null after a requested
   * shutdown.
   */
  Throwable serve() throws Exception;
}
