package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import java.time.Duration;
import java.util.Objects;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The options of a {@link TransactionalSubscriber}. Not thread-safe. */
public final class SubscriberContext {
  Settings settings = Settings.defaults();
  String stream = "";
  long owner = ClientContext.NO_OWNER;
  @Nullable OutputSink sink;
  @Nullable ClientDriver driver;
  int maxBatchSize = 1024;
  Duration maxBackoff = Duration.ofSeconds(5);
  ErrorHandler errorHandler = error -> System.err.println("hotpair subscriber: " + error);

  /**
   * Creates a context with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a subscriber needs.
   */
  public SubscriberContext() {
    JvmOptions.requireBuffers();
  }

  /** Sets the cluster's settings, for example from {@link Settings#load}. */
  public SubscriberContext settings(Settings value) {
    settings = Objects.requireNonNull(value, "settings");
    return this;
  }

  /**
   * Subscribes to a public stream. Set either this or {@link #owner}.
   *
   * @param name the stream's name, as the service declared it.
   */
  public SubscriberContext streamName(String name) {
    stream = Objects.requireNonNull(name, "streamName");
    return this;
  }

  /**
   * Subscribes to an owner's outputs, and takes them over from any subscriber that was started
   * earlier.
   *
   * @param value the owner's id, 0 or more.
   */
  public SubscriberContext owner(long value) {
    owner = value;
    return this;
  }

  /** Sets the sink that stores the outputs and the position. Required. */
  public SubscriberContext sink(OutputSink value) {
    sink = value;
    return this;
  }

  /**
   * Limits the number of outputs in one transaction. A batch contains the outputs that have arrived
   * so far. The subscriber never waits to fill a batch.
   *
   * @param value 1 or more. The default is 1,024.
   * @throws IllegalArgumentException if the value is not positive.
   */
  public SubscriberContext maxBatchSize(int value) {
    if (value < 1) {
      throw new IllegalArgumentException("maxBatchSize must be 1 or more, but is " + value);
    }
    maxBatchSize = value;
    return this;
  }

  /**
   * Limits the delay before a retry. The delay starts at 50 ms, and doubles after each exception.
   *
   * @param value from 1 ms to 1 hour. The default is 5 seconds.
   * @throws IllegalArgumentException if the value is out of range.
   */
  public SubscriberContext maxBackoff(Duration value) {
    if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("maxBackoff must be 1 ms to 1 hour, but is " + value);
    }
    maxBackoff = value;
    return this;
  }

  /**
   * Shares a media driver with other clients of this process.
   *
   * @param value the driver. With null, the default, the subscriber starts its own driver.
   */
  public SubscriberContext driver(@Nullable ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the handler for the sink's exceptions, network errors, and the reason for a stop. The
   * handler runs on the subscriber's thread. The default handler prints to standard error.
   */
  public SubscriberContext errorHandler(ErrorHandler value) {
    errorHandler = Objects.requireNonNull(value, "errorHandler");
    return this;
  }
}
