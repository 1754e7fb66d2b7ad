package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.client.TimelineFilter;
import java.util.Objects;
import java.util.function.Function;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The options of an {@link AsyncClient}. Not thread-safe. */
public final class AsyncClientContext {
  Settings settings = Settings.defaults();
  @Nullable String sessionName;
  @Nullable ClientDriver driver;
  final TimelineFilter.Newest timelines = new TimelineFilter.Newest();
  @Nullable Function<Response, @Nullable String> requestIdOf;
  int maxPending = 8192;
  ErrorHandler errorHandler = error -> System.err.println("hotpair client: " + error.getMessage());

  /**
   * Creates a context with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a client needs.
   */
  public AsyncClientContext() {
    JvmOptions.requireBuffers();
  }

  /**
   * Sets the cluster's settings, for example from {@link Settings#load}. Unless {@code
   * hotpair.idle} selects another strategy, the client's thread blocks in the kernel while it is
   * idle.
   */
  public AsyncClientContext settings(Settings value) {
    settings = Objects.requireNonNull(value, "settings");
    return this;
  }

  /**
   * Gives the session a durable name. The client takes over the name, and fences the process that
   * had it. With a name, the client can find out the outcome of its operations after a lost session
   * or a restart.
   *
   * @param value 1 to 64 letters, digits or characters of {@code ._:/-}.
   */
  public AsyncClientContext sessionName(String value) {
    sessionName = Objects.requireNonNull(value, "sessionName");
    return this;
  }

  /**
   * Enables {@link AsyncClient#submitOnce}, which also needs a {@link #sessionName}.
   *
   * @param value returns the request id that a response contains, or null if it has none. It runs
   *     on callback threads, and must not block. The error handler receives its exceptions, and is
   *     also told if the response to {@code submitOnce} lacks the request's id.
   */
  public AsyncClientContext requestIds(Function<Response, @Nullable String> value) {
    requestIdOf = Objects.requireNonNull(value, "requestIds");
    return this;
  }

  /**
   * Limits the number of pending requests, whose futures are not complete. Further requests fail at
   * once with {@link NotAppliedException.Reason#QUEUE_FULL}.
   *
   * @param value 1 or more. The default is 8,192.
   * @throws IllegalArgumentException if the value is not positive.
   */
  public AsyncClientContext maxPending(int value) {
    if (value < 1) {
      throw new IllegalArgumentException("maxPending must be 1 or more, but is " + value);
    }
    maxPending = value;
    return this;
  }

  /**
   * Shares a media driver with other clients of this process.
   *
   * @param value the driver. With null, the default, the client starts its own driver.
   */
  public AsyncClientContext driver(@Nullable ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the handler for network errors and for each new {@link ClientStatus#problem}. The handler
   * runs on a callback thread. The default handler prints to standard error.
   */
  public AsyncClientContext errorHandler(ErrorHandler value) {
    errorHandler = Objects.requireNonNull(value, "errorHandler");
    return this;
  }
}
