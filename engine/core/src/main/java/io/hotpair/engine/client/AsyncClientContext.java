package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import java.util.Objects;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of an {@link AsyncClient}. Not thread-safe. */
@NullMarked
public final class AsyncClientContext {
  Settings settings = Settings.defaults();
  @Nullable String sessionName;
  @Nullable ClientDriver driver;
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
   * Sets the cluster's settings. Unless they give {@code hotpair.idle}, the client's thread blocks
   * in the kernel while it has nothing to do.
   *
   * @param value for example from {@link Settings#load}.
   * @return this.
   */
  public AsyncClientContext settings(Settings value) {
    settings = Objects.requireNonNull(value, "settings");
    return this;
  }

  /**
   * Gives the session a durable name. The client takes the name over and fences the process that
   * had it. A lost session then no longer leaves outcomes unknown, and neither does a restart.
   *
   * @param value 1 to 64 letters, digits or characters of {@code ._:/-}.
   * @return this.
   */
  public AsyncClientContext sessionName(String value) {
    sessionName = Objects.requireNonNull(value, "sessionName");
    return this;
  }

  /**
   * Limits the requests whose futures are not complete. Further requests fail at once with {@link
   * NotAppliedException.Reason#QUEUE_FULL}.
   *
   * @param value 1 or more. The default is 8,192.
   * @return this.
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
   * @param value the driver, or null (the default) for a driver of the client's own.
   * @return this.
   */
  public AsyncClientContext driver(@Nullable ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the handler for network errors and for each new {@link ClientStatus#problem}.
   *
   * @param value runs on a callback thread. The default prints to standard error.
   * @return this.
   */
  public AsyncClientContext errorHandler(ErrorHandler value) {
    errorHandler = Objects.requireNonNull(value, "errorHandler");
    return this;
  }
}
