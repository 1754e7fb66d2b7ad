package io.hotpair.engine.internal.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.ErrorHandler;

/** Calls the application's error handler on a callback thread, where it may block. Thread-safe. */
public final class ErrorReports implements ErrorHandler {
  /**
   * With more pending reports than this, the handler is considered stuck, and errors go to standard
   * error instead.
   */
  private static final int MAX_OUTSTANDING = 64;

  private final ErrorHandler handler;
  private final Completer completer;
  private final AtomicInteger outstanding = new AtomicInteger();

  public ErrorReports(ErrorHandler handler, Completer completer) {
    this.handler = handler;
    this.completer = completer;
  }

  @Override
  public void onError(Throwable error) {
    if (outstanding.incrementAndGet() > MAX_OUTSTANDING) {
      outstanding.decrementAndGet();
      System.err.println("hotpair client: the error handler is blocked, and missed " + error);
      return;
    }
    CompletableFuture<Throwable> report = new CompletableFuture<>();
    var unused = report.thenAccept(this::callHandler);
    completer.complete(report, error, null);
  }

  private void callHandler(Throwable error) {
    try {
      handler.onError(error);
    } catch (Throwable e) {
      System.err.println("hotpair client: the error handler threw " + e + " on " + error);
    } finally {
      outstanding.decrementAndGet();
    }
  }
}
