package io.hotpair.transport.streams;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.LangUtil;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a blocking call of Aeron on a thread that nobody interrupts. Aeron closes its client, and so
 * every stream of a shared driver, if a thread is interrupted while it waits for the driver.
 */
@NullMarked
final class Uninterrupted {
  private Uninterrupted() {}

  /** Waits for the result. An interrupt of the caller stays pending. */
  static <T> T call(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(task, run -> new Thread(run, "hotpair-open").start())
          .join();
    } catch (CompletionException e) {
      LangUtil.rethrowUnchecked(e.getCause());
      throw e;
    }
  }
}
