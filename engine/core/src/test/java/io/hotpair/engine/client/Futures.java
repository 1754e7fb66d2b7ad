package io.hotpair.engine.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.client.NotAppliedException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Assertions on futures, with a deadline. */
public final class Futures {
  private Futures() {}

  public static <T> T result(CompletableFuture<T> future) {
    return future.copy().orTimeout(60, TimeUnit.SECONDS).join();
  }

  static <T extends Throwable> T failure(Class<T> type, CompletableFuture<?> future) {
    return assertInstanceOf(
        type, assertThrows(CompletionException.class, () -> result(future)).getCause());
  }

  static NotAppliedException assertNotApplied(Reason reason, CompletableFuture<?> future) {
    NotAppliedException failure = failure(NotAppliedException.class, future);
    assertEquals(reason, failure.reason());
    return failure;
  }
}
