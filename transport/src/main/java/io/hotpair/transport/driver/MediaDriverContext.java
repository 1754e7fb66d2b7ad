package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.HostLookup;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.ClientCapacity;
import io.hotpair.transport.memory.SharedMemory;
import io.hotpair.transport.memory.StreamBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

/** The settings of a {@link MediaDriverLauncher}. Not thread-safe. */
public final class MediaDriverContext {
  String name = "process";

  /** Null for the default. */
  Path baseDirectory;

  Path externalDirectory;
  ThreadingMode threadingMode = ThreadingMode.SHARED;
  Supplier<IdleStrategy> idleStrategy =
      () ->
          new BackoffIdleStrategy(
              100, 100, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(100));
  ErrorHandler errorHandler;
  BufferNeed bufferNeed;
  boolean clientInvoker = true;
  boolean hasOffloads = true;
  int clients;

  /** Null without keys. */
  Supplier<List<WireKey>> keys;

  /** Null unless clients have their own keys. */
  Supplier<List<KnownClient>> knownClients;

  /** Tests replace the system clock. */
  EpochClock systemClock = SystemEpochClock.INSTANCE;

  /** Tests replace the host name resolver. */
  HostLookup hostLookup = HostLookup.SYSTEM;

  UnaryOperator<MediaDriver.Context> driverAdjustment = UnaryOperator.identity();

  /** Is applied last to the Aeron client's settings. Tests use it to shorten timeouts. */
  UnaryOperator<Aeron.Context> clientAdjustment = UnaryOperator.identity();

  /**
   * Creates a context with the default settings.
   *
   * @throws TransportException if the class path has an unsupported version of Aeron or Agrona.
   */
  public MediaDriverContext() {
    // The launcher cannot do this check, because that class may fail to link with another Aeron.
    SupportedLibraries.require();
  }

  /** Returns the directory in which drivers create their own directories by default. */
  public static Path defaultBaseDirectory() {
    return ApplicationProperties.baseDirectory();
  }

  /**
   * Sets the name of the process, which appears in directory names and thread names.
   *
   * @param value a name made of letters, digits, dots and dashes, such as node-0.
   */
  public MediaDriverContext name(String value) {
    if (!value.matches("[A-Za-z0-9.-]+")) {
      throw new TransportException(
          "process name '" + value + "' may contain only letters, digits, dots and dashes");
    }
    name = value;
    return this;
  }

  /**
   * Sets the parent of the embedded driver's directory. The default is Aeron's, which is /dev/shm
   * on Linux.
   *
   * @param value a directory, preferably on an in-memory file system.
   */
  public MediaDriverContext baseDirectory(Path value) {
    baseDirectory = value;
    return this;
  }

  /**
   * Uses a running external driver instead of an embedded driver.
   *
   * @param value the external driver's directory, or null for an embedded driver.
   */
  public MediaDriverContext externalDirectory(Path value) {
    externalDirectory = value;
    return this;
  }

  /**
   * Sets the embedded driver's threading mode. The default is {@link ThreadingMode#SHARED}, which
   * uses one thread. In INVOKER mode the driver has no thread, and {@link
   * MediaDriverLauncher#invoke} runs it.
   */
  public MediaDriverContext threadingMode(ThreadingMode value) {
    threadingMode = value;
    return this;
  }

  /**
   * Sets the idle strategy of the embedded driver's threads. The default backs off to 100 µs.
   *
   * @param value creates one strategy for each thread.
   */
  public MediaDriverContext idleStrategy(Supplier<IdleStrategy> value) {
    idleStrategy = value;
    return this;
  }

  /**
   * Sets the handler for errors in the driver and the Aeron client. This setting is required. The
   * handler is called on their threads and must not throw.
   */
  public MediaDriverContext errorHandler(ErrorHandler value) {
    errorHandler = value == null ? null : Uninterrupted.onCallersThread(value);
    return this;
  }

  /**
   * Sets the amount of shared memory to check for at startup. The embedded driver of a node or
   * watchdog also refuses later streams that do not fit. The default is null, which skips both
   * checks.
   */
  public MediaDriverContext bufferNeed(BufferNeed value) {
    bufferNeed = value;
    return this;
  }

  /**
   * Sets the number of clients, including subscribers, to reserve capacity for. When the capacity
   * is exhausted, new clients are refused and existing clients are unaffected. That protection
   * requires {@link #clientInvoker} to be false.
   *
   * @param value the number of clients. The default is 0, for a process that serves no clients.
   */
  public MediaDriverContext clients(int value) {
    clients = value;
    return this;
  }

  /**
   * Sets whether {@link MediaDriverLauncher#invoke} runs the Aeron client. The default is true.
   *
   * <p>If false, the client gets its own thread. That thread tracks senders as they come and go,
   * and unmaps the buffers of departed senders. Unmapping up to 48 MiB for each stream would
   * otherwise delay the invoking thread.
   */
  public MediaDriverContext clientInvoker(boolean value) {
    clientInvoker = value;
    return this;
  }

  /** Sets whether the embedded driver may use the kernel's UDP offloads. The default is true. */
  public MediaDriverContext offloads(boolean value) {
    hasOffloads = value;
    return this;
  }

  /**
   * Sets the keys with which the driver signs and verifies datagrams. The default is null: the
   * driver signs nothing, and accepts only unsigned datagrams.
   *
   * @param value loads the keys. It is called at startup and then every second, so the keys can be
   *     rotated. If a reload throws, the error is reported and the previous keys stay in effect.
   */
  public MediaDriverContext keys(Supplier<List<WireKey>> value) {
    keys = value;
    return this;
  }

  /**
   * Also accepts clients that have their own keys. This setting requires {@link #keys}.
   *
   * @param value loads the clients whenever the keys are loaded. The default is null, for no such
   *     clients.
   */
  public MediaDriverContext knownClients(Supplier<List<KnownClient>> value) {
    knownClients = value;
    return this;
  }

  /** Sets a last change to the embedded driver's settings. Tests use it to inject packet loss. */
  public MediaDriverContext driverAdjustment(UnaryOperator<MediaDriver.Context> value) {
    driverAdjustment = value;
    return this;
  }

  void checkMemory(Path directory) {
    if (bufferNeed != null) {
      bufferNeed.check(directory, errorHandler);
    }
  }

  /** Returns null if this process serves no clients. */
  ClientCapacity newCapacity(EpochClock clock, SharedMemory memory, StreamBudget budget) {
    return clients == 0 ? null : new ClientCapacity(clock, memory, budget, errorHandler);
  }
}
