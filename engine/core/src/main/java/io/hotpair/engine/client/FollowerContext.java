package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.output.OutputMerge;
import java.nio.file.Path;
import org.agrona.ErrorHandler;

/** What a {@link StreamFollower} follows, and from where on. Filled by one thread. */
public final class FollowerContext {
  Settings settings = Settings.defaults();
  ClientDriver driver;
  String stream = "";
  long owner = ClientContext.NO_OWNER;
  OutputListener listener;
  long lastNumber;
  long lastEpoch;
  long lastClusterId;
  Path positionFile;
  ErrorHandler errorHandler =
      error -> System.err.println("hotpair subscriber: " + error.getMessage());

  /**
   * Creates one with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a client needs.
   */
  public FollowerContext() {
    JvmOptions.requireBuffers();
  }

  /**
   * Sets all settings: those of channel, nodes, threads and driver matter here.
   *
   * @param value for instance what {@link Settings#load} gave.
   * @return this.
   */
  public FollowerContext settings(Settings value) {
    settings = value;
    return this;
  }

  /**
   * Sets one setting.
   *
   * @param setting to be set.
   * @param value its value.
   * @return this.
   */
  public FollowerContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Follows a public stream.
   *
   * @param name that the service gave it.
   * @return this.
   */
  public FollowerContext streamName(String name) {
    stream = name;
    return this;
  }

  /**
   * Follows what an owner is told, in place of a client that states it.
   *
   * @param value 0 or more.
   * @return this.
   */
  public FollowerContext owner(long value) {
    owner = value;
    return this;
  }

  /**
   * Uses a media driver that it shares with others of this program.
   *
   * @param value null, the default, for one of its own.
   * @return this.
   */
  public FollowerContext driver(ClientDriver value) {
    driver = value;
    return this;
  }

  /**
   * Sets the listener; there is no default.
   *
   * @param value takes the outputs.
   * @return this.
   */
  public FollowerContext listener(OutputListener value) {
    listener = value;
    return this;
  }

  /**
   * Goes on behind an output that was taken.
   *
   * @param number {@link Output#number()} of that one; 0, the default: all there are.
   * @param epoch {@link Output#epoch()} of that one; 0 if it is not known, then nothing is said if
   *     the pair has another history since.
   * @return this.
   */
  public FollowerContext after(long number, long epoch) {
    return after(number, epoch, 0);
  }

  /**
   * Like {@link #after(long, long)}, and also stops the subscriber if the cluster was created anew
   * in the meantime. Epochs do not show that, because a new cluster counts them from 1 again.
   *
   * @param number {@link Output#number()} of the last processed output.
   * @param epoch its {@link Output#epoch()}.
   * @param clusterId {@link StreamFollower#clusterId()} at that time; 0 skips the check.
   * @return this.
   */
  public FollowerContext after(long number, long epoch, long clusterId) {
    lastNumber = number;
    lastEpoch = epoch;
    lastClusterId = clusterId;
    return this;
  }

  /**
   * Leaves out all that was said so far, as {@link #after} would with the last number that there
   * is.
   *
   * @return this.
   */
  public FollowerContext fromNow() {
    return after(OutputMerge.NOW, 0);
  }

  /**
   * Keeps the position in a file, after each poll that brought something, and goes on from what is
   * there. After a crash the last outputs come again, with {@link Output#possibleRepeat()}; who
   * stores the position together with the effect, and gives it with {@link #after}, has none twice.
   *
   * @param value made when it is missing.
   * @return this.
   */
  public FollowerContext positionFile(Path value) {
    positionFile = value;
    return this;
  }

  /**
   * Sets what is told of the network's troubles.
   *
   * @param value by default messages go to standard error, as does an exception that it throws.
   * @return this.
   */
  public FollowerContext errorHandler(ErrorHandler value) {
    errorHandler = value;
    return this;
  }

  /**
   * Checks it.
   *
   * @return this.
   * @throws IllegalStateException if there is no listener, or nothing to follow.
   * @throws IllegalArgumentException if a number is out of range.
   */
  public FollowerContext conclude() {
    if (listener == null) {
      throw new IllegalStateException("the output listener is not set");
    }
    if (stream.isEmpty() == (owner == ClientContext.NO_OWNER)) {
      throw new IllegalStateException("set either a stream or an owner, but not both");
    }
    boolean isNumber = lastNumber >= 0 || lastNumber == OutputMerge.NOW;
    if (owner < ClientContext.NO_OWNER || !isNumber || lastEpoch < 0) {
      throw new IllegalArgumentException("the owner, number and epoch must not be negative");
    }
    return this;
  }
}
