package io.hotpair.engine.internal.host;

import io.hotpair.engine.internal.threads.CallbackThreads;
import java.util.function.Consumer;

/**
 * Calls the application's failure handler on a new thread. Nothing waits for that thread, so the
 * handler may block, close the component or call {@code System.exit}. A slow handler does not delay
 * other components that share the failed component's threads.
 */
public record FailureHandlerThread(Consumer<Throwable> handler, IsolatedFaults faults)
    implements Consumer<Throwable> {
  @Override
  public void accept(Throwable failure) {
    CallbackThreads.start("hotpair-failure", () -> call(failure));
  }

  private void call(Throwable failure) {
    try {
      handler.accept(failure);
    } catch (RuntimeException | Error e) {
      faults.onCallbackFailed(
          "failureHandler", "This process has stopped serving and must be restarted.", e);
      throw e; // for the uncaught-exception handler: the event log may be closed by now
    }
  }
}
