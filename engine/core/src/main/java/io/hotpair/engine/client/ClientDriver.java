package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.TransportException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * One media driver for many clients and followers of a program, which else have one each. It has
 * threads of its own, so they may be polled by different threads, and none waits for another. Any
 * thread.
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
   * A client has nothing to fsync, so a callback that blocks must not block a shutdown hook for
   * longer than this.
   */
  static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  private final MediaDriverLauncher launcher;
  private final CloseOnce closer = new CloseOnce(() -> remove(this));
  private volatile boolean isClosed;

  /** It ends with the last of them: who polls must never find its buffers unmapped. */
  private final Set<Object> users = new HashSet<>();

  private ClientDriver(MediaDriverLauncher launcher, Object firstUser) {
    this.launcher = launcher;
    users.add(firstUser == null ? this : firstUser);
  }

  /**
   * Starts one, for as many clients and followers as a pair may have.
   *
   * @param settings those of driver, key and threads matter here, and hold for all who use it.
   * @param errorHandler told of the network's troubles, on the driver's threads. An exception that
   *     it throws goes to standard error.
   * @return it, running.
   * @throws TransportException if it cannot be started.
   */
  public static ClientDriver launch(Settings settings, ErrorHandler errorHandler) {
    JvmOptions.requireBuffers();
    return new ClientDriver(Host.of(settings).driver().forManyClients(guarded(errorHandler)), null);
  }

  /** The driver that a client or follower was given, or else one of its own. */
  static ClientDriver of(Object user, ClientDriver given, Host host, ErrorHandler errorHandler) {
    if (given == null) {
      return new ClientDriver(host.driver().forClient(guarded(errorHandler)), user);
    }
    given.add(user);
    return given;
  }

  /** An exception from the handler would end the media driver's thread that called it. */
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

  MediaDriverLauncher launcher() {
    return launcher;
  }

  synchronized void remove(Object user) {
    if (users.remove(user) && users.isEmpty()) {
      launcher.close();
    }
  }

  /**
   * Accepts no more clients, and stops once its clients and subscribers are closed. Any thread may
   * call it, more than once.
   */
  @Override
  public void close() {
    isClosed = true;
    closer.closeWithin(CLOSE_TIMEOUT_NS);
  }
}
