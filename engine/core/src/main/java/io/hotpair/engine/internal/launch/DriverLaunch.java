package io.hotpair.engine.internal.launch;

import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.LangUtil;

/** Launches a node's media driver on another thread, while the caller opens the storage. */
public final class DriverLaunch implements AutoCloseable {
  private final CompletableFuture<MediaDriverLauncher> driver;
  private boolean isClosed;

  public DriverLaunch(Supplier<MediaDriverLauncher> launch) {
    driver =
        CompletableFuture.supplyAsync(
            launch, task -> CallbackThreads.start("hotpair-driver-launch", task));
  }

  /** Waits for the driver, even if the thread is interrupted. Throws what the launch has thrown. */
  public MediaDriverLauncher await() {
    try {
      return driver.join();
    } catch (CompletionException e) {
      LangUtil.rethrowUnchecked(e.getCause());
      throw e;
    }
  }

  /** Waits for the driver and closes it, once. Only {@link #await} reports a failed launch. */
  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      driver.thenAccept(MediaDriverLauncher::close).exceptionally(error -> null).join();
    }
  }
}
