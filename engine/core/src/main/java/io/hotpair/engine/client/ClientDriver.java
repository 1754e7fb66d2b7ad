package io.hotpair.engine.client;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.TransportException;
import java.util.HashSet;
import java.util.Set;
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
  private final MediaDriverLauncher launcher;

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
   * @param errorHandler told of the network's troubles, on the driver's threads.
   * @return it, running.
   * @throws TransportException if it cannot be started.
   */
  public static ClientDriver launch(Settings settings, ErrorHandler errorHandler) {
    JvmOptions.requireBuffers();
    return new ClientDriver(Host.of(settings).driver().forManyClients(errorHandler), null);
  }

  /** The driver that a client or follower was given, or else one of its own. */
  static ClientDriver of(Object user, ClientDriver given, Host host, ErrorHandler errorHandler) {
    if (given == null) {
      return new ClientDriver(host.driver().forClient(errorHandler), user);
    }
    given.add(user);
    return given;
  }

  private synchronized void add(Object user) {
    if (!users.contains(this)) {
      throw new IllegalStateException("this ClientDriver was closed: launch another one");
    }
    String lack = launcher.lackForClients();
    if (lack != null) {
      throw new TransportException("this program has no room for another client: " + lack);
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

  /** Takes nobody else, and ends once its clients and followers are closed. */
  @Override
  public void close() {
    remove(this);
  }
}
