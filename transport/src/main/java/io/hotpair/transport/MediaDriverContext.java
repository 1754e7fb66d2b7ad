package io.hotpair.transport;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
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

/** Settings of {@link MediaDriverLauncher}. One thread. */
public final class MediaDriverContext {
  String name = "process";
  Path baseDirectory = Path.of(CommonContext.getAeronDirectoryName()).toAbsolutePath().getParent();
  Path externalDirectory;
  ThreadingMode threadingMode = ThreadingMode.SHARED;
  Supplier<IdleStrategy> idleStrategy =
      () ->
          new BackoffIdleStrategy(
              100, 100, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(100));
  ErrorHandler errorHandler;
  BufferNeed bufferNeed;
  boolean clientInvoker = true;
  int clients;

  /** Null without keys. */
  Supplier<List<WireKey>> keys;

  /** Null where clients have the same. */
  Supplier<List<KnownClient>> knownClients;

  /** The system's clock; tests set their own. */
  EpochClock systemClock = SystemEpochClock.INSTANCE;

  /** Who knows where hosts are; tests have their own. */
  HostLookup hostLookup = HostLookup.SYSTEM;

  /** Last word on the embedded driver's settings; tests inject losses with it. */
  UnaryOperator<MediaDriver.Context> driverAdjustment = UnaryOperator.identity();

  /** Last word on the client's settings; tests shorten its patience with it. */
  UnaryOperator<Aeron.Context> clientAdjustment = UnaryOperator.identity();

  /**
   * Creates one with the defaults.
   *
   * @throws TransportException if the class path has an unsupported version of Aeron.
   */
  public MediaDriverContext() {
    // Not in the launcher: with another Aeron, that class may fail to link before it can check.
    SupportedAeron.require();
  }

  /**
   * Sets the name of the process; it appears in the directory and thread names.
   *
   * @param value letters, digits, dots and dashes, such as node-0.
   * @return this.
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
   * Sets where the embedded driver's directory is made; default: where Aeron puts it (/dev/shm on
   * Linux).
   *
   * @param value a directory, in memory if possible.
   * @return this.
   */
  public MediaDriverContext baseDirectory(Path value) {
    baseDirectory = value;
    return this;
  }

  /**
   * Uses a driver that runs already instead of an embedded one.
   *
   * @param value its directory, or null for an embedded driver.
   * @return this.
   */
  public MediaDriverContext externalDirectory(Path value) {
    externalDirectory = value;
    return this;
  }

  /**
   * Sets how the embedded driver gets its time; default {@link ThreadingMode#SHARED}, one thread.
   *
   * @param value INVOKER for no thread: then {@link MediaDriverLauncher#invoke} drives it.
   * @return this.
   */
  public MediaDriverContext threadingMode(ThreadingMode value) {
    threadingMode = value;
    return this;
  }

  /**
   * Sets what the embedded driver's threads do when there is nothing to do; default: back off to
   * 100 µs.
   *
   * @param value makes one strategy for each thread.
   * @return this.
   */
  public MediaDriverContext idleStrategy(Supplier<IdleStrategy> value) {
    idleStrategy = value;
    return this;
  }

  /**
   * Sets who hears of errors in the driver and the client, on their threads. Required.
   *
   * @param value must not throw.
   * @return this.
   */
  public MediaDriverContext errorHandler(ErrorHandler value) {
    errorHandler = value;
    return this;
  }

  /**
   * Sets how much memory the driver's buffers will take; it is looked for at the start.
   *
   * @param value of the process; default null: nobody looks.
   * @return this.
   */
  public MediaDriverContext bufferNeed(BufferNeed value) {
    bufferNeed = value;
    return this;
  }

  /**
   * Sets for how many clients there is to be room, followers included. Whoever comes when there is
   * none is refused, and harms nobody; {@link #clientInvoker} must be false for that.
   *
   * @param value 0, the default, for a process that serves none.
   * @return this.
   */
  public MediaDriverContext clients(int value) {
    clients = value;
    return this;
  }

  /**
   * Sets whether {@link MediaDriverLauncher#invoke} drives Aeron's client; default true. If not, it
   * has a thread of its own, which sees what comes and goes, and unmaps what senders that are gone
   * have left behind: up to 48 MiB for each of their streams, for which nothing should wait.
   *
   * @param value true for no thread.
   * @return this.
   */
  public MediaDriverContext clientInvoker(boolean value) {
    clientInvoker = value;
    return this;
  }

  /**
   * Sets with which keys the driver signs what it sends, and hears what others have signed; default
   * null: it signs nothing, and hears who does not either.
   *
   * @param value reads them: at the start, and then each second, so that they can change. What it
   *     throws then is told, and those that it gave before stay.
   * @return this.
   */
  public MediaDriverContext keys(Supplier<List<WireKey>> value) {
    keys = value;
    return this;
  }

  /**
   * Has clients with keys of their own heard, too; takes {@link #keys}.
   *
   * @param value reads who they are, as often; default null: there are none.
   * @return this.
   */
  public MediaDriverContext knownClients(Supplier<List<KnownClient>> value) {
    knownClients = value;
    return this;
  }
}
