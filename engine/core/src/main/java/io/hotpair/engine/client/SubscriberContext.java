package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import java.time.Duration;
import java.util.Objects;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of a {@link TransactionalSubscriber}. Not thread-safe. */
@NullMarked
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

  /**
   * Sets the cluster's settings.
   *
   * @param value for example from {@link Settings#load}.
   * @return this.
   */
  public SubscriberContext settings(Settings value) {
    settings = Objects.requireNonNull(value, "settings");
    return this;
  }

  /**
   * Subscribes to a public stream. Set either this or {@link #owner}.
   *
   * @param name as the service declared it.
   * @return this.
   */
  public SubscriberContext streamName(String name) {
    stream = Objects.requireNonNull(name, "streamName");
    return this;
  }

  /**
   * Subscribes to an owner's outputs, and takes them over from any other subscriber.
   *
   * @param value 0 or more.
   * @return this.
   */
  public SubscriberContext owner(long value) {
    owner = value;
    return this;
  }

  /**
   * Sets the sink, which is required.
   *
   * @param value stores the outputs and the position.
   * @return this.
   */
  public SubscriberContext sink(OutputSink value) {
    sink = value;
    return this;
  }

  /**
   * Limits the outputs in one transaction. A batch has the outputs that have arrived so far: the
   * subscriber never waits to fill one.
   *
   * @param value 1 or more. The default is 1,024.
   * @return this.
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
   * Limits the delay after an exception, which starts at 50 ms and doubles.
   *
   * @param value from 1 ms to 1 hour. The default is 5 seconds.
   * @return this.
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
   * @param value the driver, or null (the default) for a driver of the subscriber's own.
   * @return this.
   */
  public SubscriberContext driver(@Nullable ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the handler for the sink's exceptions, network errors, and the reason for a stop.
   *
   * @param value runs on the subscriber's thread. The default prints to standard error.
   * @return this.
   */
  public SubscriberContext errorHandler(ErrorHandler value) {
    errorHandler = Objects.requireNonNull(value, "errorHandler");
    return this;
  }
}
