package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.ErrorHandler;

/**
 * The options of a {@link StreamFollower}, including the stream to subscribe to and the starting
 * position. Not thread-safe.
 */
public final class FollowerContext {
  Settings settings = Settings.defaults();
  ClientDriver driver;
  TimelineFilter.Newest timelines = new TimelineFilter.Newest();
  String stream = "";
  long owner = ClientContext.NO_OWNER;
  OutputListener listener;
  Runnable wakeUp = () -> {};
  OwnerClaim claim;
  long lastNumber;
  long lastEpoch;
  long lastClusterId;
  Path positionFile;

  /** The origin of the start, if that is a query. */
  private QueryPosition state;

  ErrorHandler errorHandler =
      error -> System.err.println("hotpair subscriber: " + error.getMessage());

  /**
   * Creates a context with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a subscriber needs.
   */
  public FollowerContext() {
    JvmOptions.requireBuffers();
  }

  /**
   * Replaces all settings, for example with the result of {@link Settings#load}. The main settings
   * for a subscriber are the channel, the nodes, the threads and the media driver.
   */
  public FollowerContext settings(Settings value) {
    settings = value;
    return this;
  }

  /** Sets one setting, and keeps the others. */
  public FollowerContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Subscribes to a public stream. Set either this or {@link #owner}.
   *
   * @param name the stream's name, as the service declared it.
   */
  public FollowerContext streamName(String name) {
    stream = name;
    return this;
  }

  /**
   * Subscribes to the outputs for one owner. This subscriber replaces any other client or
   * subscriber of that owner that has an earlier {@link #claim}.
   *
   * @param value the owner's id, 0 or more.
   */
  public FollowerContext owner(long value) {
    owner = value;
    return this;
  }

  /**
   * Sets the claim to the owner's outputs. Pass the same claim each time you reconnect, so that
   * this application instance cannot take the owner back from its successor.
   *
   * @param value the claim. With null, the default, each subscriber makes a new claim.
   */
  public FollowerContext claim(OwnerClaim value) {
    claim = value;
    return this;
  }

  /** Returns the start time that a new subscription reports to the nodes. */
  long nextStartedNs() {
    return (claim == null ? OwnerClaim.now() : claim).nextStartedNs();
  }

  /**
   * Shares a media driver with other clients of this process.
   *
   * @param value the driver. With null, the default, the subscriber starts its own driver.
   */
  public FollowerContext driver(ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Like {@link ClientContext#wakeUp}. Poll a woken subscriber until the result is 0, and an idle
   * one about ten times a second.
   */
  public FollowerContext wakeUp(Runnable value) {
    wakeUp = Objects.requireNonNull(value);
    return this;
  }

  /** Sets the listener that receives the outputs. Required. */
  public FollowerContext listener(OutputListener value) {
    listener = value;
    return this;
  }

  /**
   * Resumes the stream after the last processed output.
   *
   * @param number the {@link Output#number()} of the last processed output. With 0, the default,
   *     the subscriber receives all available outputs.
   * @param epoch the {@link Output#epoch()} of that output, or 0 if it is unknown. With 0, the
   *     subscriber cannot detect that the cluster's history has changed.
   */
  public FollowerContext after(long number, long epoch) {
    return after(number, epoch, 0);
  }

  /**
   * Resumes the stream like {@link #after(long, long)}, but stops the subscriber if the cluster has
   * been recreated in the meantime. The epoch alone cannot reveal this, because a new cluster
   * counts its epochs from 1 again.
   *
   * @param number the {@link Output#number()} of the last processed output.
   * @param epoch the {@link Output#epoch()} of that output.
   * @param clusterId the {@link StreamFollower#clusterId()} at that time, or 0 to skip the check.
   */
  public FollowerContext after(long number, long epoch, long clusterId) {
    state = null;
    lastNumber = number;
    lastEpoch = epoch;
    lastClusterId = clusterId;
    return this;
  }

  /**
   * Starts with the first output that a query's answer does not reflect. If that output has
   * expired, or the cluster has lost the answering state, the subscriber stops. Repeat the query
   * then.
   *
   * @param position the result of a query for the same stream or owner.
   */
  public FollowerContext after(QueryPosition position) {
    after(position.number(), position.epoch(), position.clusterId());
    state = position;
    return this;
  }

  /** Skips all existing outputs, so that the subscriber receives only new outputs. */
  public FollowerContext fromNow() {
    return after(OutputMerge.NOW, 0);
  }

  /**
   * Stores the position in a file after each poll that delivered outputs, and resumes from that
   * file at startup.
   *
   * <p>The starting position is fsynced before the first output is delivered. After a crash or a
   * power failure, the last outputs may be delivered again, marked with {@link
   * Output#possibleRepeat()}. To avoid duplicates, store the position atomically with the outputs'
   * effects, and pass it to {@link #after} instead.
   *
   * @param value the file, which is created if it is missing.
   */
  public FollowerContext positionFile(Path value) {
    positionFile = value;
    return this;
  }

  /**
   * Sets the handler for network errors. The default handler prints to standard error. If a handler
   * throws an exception, that exception is printed to standard error.
   */
  public FollowerContext errorHandler(ErrorHandler value) {
    errorHandler = value;
    return this;
  }

  /** Returns a context with the same stream, start and listener, and the defaults otherwise. */
  FollowerContext copyOfSubscription() {
    return new FollowerContext()
        .streamName(stream)
        .owner(owner)
        .claim(claim)
        .after(lastNumber, lastEpoch, lastClusterId)
        .positionFile(positionFile)
        .listener(listener);
  }

  /**
   * Validates this context.
   *
   * @throws IllegalStateException if there is no listener, or if both or neither of a stream and an
   *     owner are set. Also if a query's position is of other outputs, or is combined with a
   *     position file.
   * @throws IllegalArgumentException if a number is out of range.
   */
  public FollowerContext conclude() {
    if (listener == null) {
      throw new IllegalStateException("the output listener is not set");
    }
    if (stream.isEmpty() == (owner == ClientContext.NO_OWNER)) {
      throw new IllegalStateException("set either a stream or an owner, but not both");
    }
    if (state != null && !(state.stream().equals(stream) && state.owner() == owner)) {
      throw new IllegalStateException(
          state + " belongs to other outputs. Query and subscribe with the same stream or owner");
    }
    if (state != null && positionFile != null) {
      throw new IllegalStateException(
          "a position file would override the query's position. Set only one of them");
    }
    boolean isNumber = lastNumber >= 0 || lastNumber == OutputMerge.NOW;
    if (owner < ClientContext.NO_OWNER || !isNumber || lastEpoch < 0) {
      throw new IllegalArgumentException("the owner, number and epoch must not be negative");
    }
    return this;
  }
}
