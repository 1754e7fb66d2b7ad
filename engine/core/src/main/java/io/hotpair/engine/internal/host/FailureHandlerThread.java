package io.hotpair.engine.internal.host;

import java.util.function.Consumer;

/**
 * Calls the application's failure handler once, on its own thread. Nothing waits for that thread,
 * so the handler may block, close the component or call {@code System.exit}. A slow handler does
 * not delay other components that share the failed component's threads.
 */
public final class FailureHandlerThread implements Consumer<Throwable> {
  private final Consumer<Throwable> handler;
  private final IsolatedFaults faults;

  /** Created in advance, because the failure may be a full heap. */
  private final Thread thread = new Thread(this::call, "hotpair-failure");

  private Throwable failure;

  public FailureHandlerThread(Consumer<Throwable> handler, IsolatedFaults faults) {
    this.handler = handler;
    this.faults = faults;
    thread.setDaemon(false);
  }

  @Override
  public void accept(Throwable cause) {
    failure = OutOfMemory.unwrap(cause);
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      call(); // only the handler can end a process that has stopped serving
    }
  }

  private void call() {
    try {
      handler.accept(failure);
    } catch (RuntimeException | Error e) {
      faults.onCallbackFailed(
          "failureHandler", "This process has stopped serving and must be restarted.", e);
      throw e; // for the uncaught-exception handler: the event log may be closed by now
    }
  }
}
