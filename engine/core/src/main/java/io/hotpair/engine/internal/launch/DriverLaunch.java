package io.hotpair.engine.internal.launch;

import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.LangUtil;
import org.jspecify.annotations.NullMarked;

/** Launches a node's media driver on another thread, while the caller opens the storage. */
@NullMarked
public final class DriverLaunch {
  private final CompletableFuture<MediaDriverLauncher> driver;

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

  /**
   * Waits for the driver and closes it. A failed launch is ignored, because the caller has an error
   * of its own.
   */
  public void discard() {
    driver.thenAccept(MediaDriverLauncher::close).exceptionally(error -> null).join();
  }
}
