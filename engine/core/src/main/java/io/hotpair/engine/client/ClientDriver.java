package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.internal.client.ClusterStreams;
import io.hotpair.engine.internal.host.DriverFactory;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.nio.channels.Selector;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;

/**
 * An Aeron media driver that several clients and subscribers in one process can share. By default,
 * each client or subscriber starts its own driver.
 *
 * <p>The shared driver runs on its own threads. Different threads can therefore poll the clients
 * without waiting for each other. Thread-safe. If one thread polls all clients, use {@link
 * #launchPolled} instead.
 *
 * <pre>{@code
 * try (ClientDriver driver = ClientDriver.launch(settings, Throwable::printStackTrace)) {
 *   HotpairClient client =
 *       HotpairClient.connect(new ClientContext().settings(settings).driver(driver).listener(l));
 * }
 * }</pre>
 */
public final class ClientDriver implements AutoCloseable {
  /**
   * The maximum time that {@code close} waits for a blocked callback. A longer wait would only
   * delay the shutdown, because a client has no data to fsync.
   */
  static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  private final MediaDriverLauncher launcher;
  private final Runnable stop;
  private final CloseOnce closer = new CloseOnce(() -> remove(this));
  private volatile boolean isClosed;

  /**
   * Whether the application calls {@link #poll}, so that a client's poll need not run the driver.
   */
  private final boolean isPolled;

  private final ClusterStreams streams;
  private final TimelineFilter.Newest timelines;

  /**
   * The clients and subscribers that use the driver. The driver stops only when this set is empty,
   * because stopping unmaps buffers that a polling thread may still be using.
   */
  private final Set<Object> users = new HashSet<>();

  private ClientDriver(MediaDriverLauncher launcher, Object firstUser, boolean isPolled) {
    this(launcher, firstUser, isPolled, launcher::close, new TimelineFilter.Newest());
  }

  private ClientDriver(
      MediaDriverLauncher launcher,
      Object firstUser,
      boolean isPolled,
      Runnable stop,
      TimelineFilter.Newest timelines) {
    this.timelines = timelines;
    this.isPolled = isPolled;
    streams = new ClusterStreams(launcher, isPolled, timelines);
    this.stop = stop;
    this.launcher = launcher;
    users.add(firstUser == null ? this : firstUser);
  }

  /**
   * Starts a driver that can serve as many clients and subscribers as a cluster allows.
   *
   * @param settings the driver, key and thread settings, which apply to all users of the driver.
   * @param errorHandler receives network errors, on the driver's threads. An exception from the
   *     handler is printed to standard error.
   * @throws TransportException if the driver cannot be started.
   */
  public static ClientDriver launch(Settings settings, ErrorHandler errorHandler) {
    JvmOptions.requireBuffers();
    return Interrupts.deferredDuring(() ->
        new ClientDriver(
            Host.ofClient(settings).driver().forManyClients(guarded(errorHandler)), null, false));
  }

  /**
   * Starts a shared driver without threads of its own, for an event loop that serves many polling
   * clients and subscribers. This saves two hand-overs between threads in each round trip. Call
   * {@link #poll} once in each iteration. Use and close the driver and its clients only on that
   * thread. With {@code hotpair.threads = dedicated}, the driver still has its own threads.
   *
   * <p>All clients and subscribers of one cluster share one set of streams, so an idle one costs
   * the nodes almost nothing. One that is not polled does not block the others. With {@link
   * ClientContext#wakeUp}, the event loop need not poll idle clients in each iteration.
   *
   * <p>The parameters and the exception are the same as for {@link #launch}.
   */
  public static ClientDriver launchPolled(Settings settings, ErrorHandler errorHandler) {
    JvmOptions.requireBuffers();
    DriverFactory factory = Host.ofClient(settings).driver();
    return Interrupts.deferredDuring(
        () -> new ClientDriver(factory.forPolledClients(guarded(errorHandler)), null, true));
  }

  /**
   * Sends and receives for all clients of a driver from {@link #launchPolled}.
   *
   * @return the amount of work done. The result is 0 if the caller may idle, and once the driver
   *     has stopped.
   * @throws TransportException if the driver has failed.
   */
  public synchronized int poll() {
    return isPolled && !users.isEmpty() ? launcher.invokeInARow() + streams.poll() : 0;
  }

  /**
   * Lets an event loop block in its own selector, after {@link #poll} and its clients have found no
   * work. Call this before each wait, and wait for at most a millisecond. A message from the
   * cluster then ends the wait, with a key that has no attachment. The calling thread also asks
   * Linux for a short time slice, as a node's does.
   *
   * @param selector the event loop's selector, which must be the same in all calls.
   * @return false if no message would end the wait, as with IPC or dedicated threads. Use an idle
   *     strategy then.
   */
  public synchronized boolean endWaitsOf(Selector selector) {
    return isPolled && !users.isEmpty() && launcher.endWaitsOf(selector);
  }

  boolean isPolled() {
    return isPolled;
  }

  /**
   * Adds a client or subscriber to the given driver, or starts a private driver if none is given.
   *
   * @param timelines for a private driver, what the user's earlier connections have heard (X2).
   */
  static ClientDriver of(
      Object user,
      ClientDriver given,
      Host host,
      ErrorHandler errorHandler,
      TimelineFilter.Newest timelines) {
    if (given == null) {
      MediaDriverLauncher own = host.driver().forClient(guarded(errorHandler));
      return new ClientDriver(own, user, false, own::close, timelines);
    }
    given.add(user);
    return given;
  }

  /**
   * Keeps a shared driver running for a client that reconnects. The lease accepts that client's
   * connections until the lease is closed, even if the application closes the driver first.
   *
   * @return null if no driver is given.
   */
  static ClientDriver lease(ClientDriver given) {
    if (given == null) {
      return null;
    }
    if (given.isPolled) {
      throw new IllegalArgumentException(
          "this client has its own thread, so it cannot use a polled driver. Use ClientDriver.launch");
    }
    Object user = new Object();
    given.add(user);
    return new ClientDriver(given.launcher, null, false, () -> given.remove(user), given.timelines);
  }

  /**
   * Wraps an error handler to catch its exceptions. An uncaught exception would end the media
   * driver thread that called the handler.
   */
  static ErrorHandler guarded(ErrorHandler handler) {
    return error -> {
      try {
        CallbackThreads.runMarked(() -> handler.onError(error));
      } catch (Throwable e) {
        System.err.println("hotpair client: the error handler threw " + e + " on " + error);
      }
    };
  }

  private synchronized void add(Object user) {
    if (isClosed) {
      throw new IllegalStateException("this ClientDriver is closed. Launch another one");
    }
    String lack = launcher.lackForClients();
    if (lack != null) {
      throw new TransportException("this process cannot open another client: " + lack);
    }
    users.add(user);
  }

  /** Adds a user's connection to the cluster that the settings describe. */
  ClientWire connect(
      Settings settings, Host host, boolean isOffering, Consumer<Reply> receiver, Runnable wakeUp) {
    var use =
        new ClusterStreams.Use(
            host.topology(),
            settings.get(Setting.INTERFACE),
            ClientContext.clusterName(settings),
            isOffering);
    return streams.connect(use, receiver, wakeUp);
  }

  MediaDriverLauncher launcher() {
    return launcher;
  }

  synchronized void remove(Object user) {
    if (users.remove(user) && users.isEmpty()) {
      stop.run();
    }
  }

  /**
   * Closes this driver, so that it accepts no more clients. The driver stops once all of its
   * clients and subscribers are closed. Any thread may call this method, more than once.
   */
  @Override
  public void close() {
    isClosed = true;
    closer.closeWithin(CLOSE_TIMEOUT_NS);
  }
}
