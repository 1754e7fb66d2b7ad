package io.hotpair.engine.internal.host;

import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.config.DriverMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.transport.BufferNeed;
import io.hotpair.transport.MediaDriverContext;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.Topology;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/**
 * Starts the media driver of a process, or finds an external one, and connects to it. Where threads
 * are shared, whoever invokes it drives all of it. What starts it throws a {@link
 * io.hotpair.transport.TransportException} if the driver cannot be started or found, or has too
 * little memory. Its error handler is told what goes wrong later on, and if memory is scarce.
 */
public record DriverStart(Settings settings, ThreadSettings threads, Topology topology) {
  /** As many sessions as a pair may have, and as many followers. */
  private static final int CLIENTS = 2 * 1024;

  /**
   * For a node: Aeron's client has a thread of its own, however threads are shared. It takes down
   * what a peer or a client that is gone has left behind, and that takes longer than a watchdog
   * waits for a node's heartbeat.
   */
  public MediaDriverLauncher forNode(int nodeId, ErrorHandler onError) {
    return launch(
        serving("node-" + nodeId, onError, CLIENTS).bufferNeed(BufferNeed.ofNode(topology)));
  }

  /** For a process with a replica of each of several components. */
  public MediaDriverLauncher forComponents(int components, ErrorHandler onError) {
    BufferNeed need = BufferNeed.ofNode(topology).forGroups(components);
    return launch(serving("host", onError, components * CLIENTS).bufferNeed(need));
  }

  /** For a process that watches several components. */
  public MediaDriverLauncher forWatchdogs(int components, ErrorHandler onError) {
    BufferNeed need = BufferNeed.ofWatchdog(topology).forGroups(components);
    return launch(context("watchdog", onError).bufferNeed(need));
  }

  /** For a watchdog. */
  public MediaDriverLauncher forWatchdog(ErrorHandler onError) {
    return forWatchdogs(1, onError);
  }

  /**
   * For a client. All clients have one name: what one that was killed left behind, the next one
   * removes.
   */
  public MediaDriverLauncher forClient(ErrorHandler onError) {
    return launch(context("client", onError).bufferNeed(BufferNeed.ofClient(topology)));
  }

  /**
   * For all clients and followers of a program, none of which invokes it. Each hears every node, so
   * it takes more here than there.
   */
  public MediaDriverLauncher forManyClients(ErrorHandler onError) {
    return launch(
        context("client", onError)
            .threadingMode(threads.isShared() ? ThreadingMode.SHARED : ThreadingMode.DEDICATED)
            .clientInvoker(false)
            .clients(topology.nodeIds().size() * CLIENTS)
            .bufferNeed(BufferNeed.ofClient(topology)));
  }

  /** For any other process; nobody looks whether there is enough memory. */
  public MediaDriverLauncher forOther(String name, ErrorHandler onError) {
    return launch(context(name, onError));
  }

  private MediaDriverContext context(String name, ErrorHandler onError) {
    MediaDriverContext context =
        new MediaDriverContext()
            .name(name)
            .errorHandler(onError)
            .threadingMode(threads.isShared() ? ThreadingMode.INVOKER : ThreadingMode.DEDICATED)
            .idleStrategy(threads.idle()::newStrategy)
            .clientInvoker(threads.isShared());
    if (TopologySettings.hasKeys(settings)) {
      context.keys(reader(Setting.KEY_FILE, KeyFile::read));
    } else if (areClientsKnown()) {
      throw settings.refuse(
          Setting.CLIENT_KEYS,
          "needs hotpair.key.file, because any sender could otherwise act as a node");
    }
    return context;
  }

  private MediaDriverContext serving(String name, ErrorHandler onError, int clients) {
    MediaDriverContext context = context(name, onError).clientInvoker(false).clients(clients);
    return areClientsKnown()
        ? context.knownClients(reader(Setting.CLIENT_KEYS, ClientKeysFile::read))
        : context;
  }

  private boolean areClientsKnown() {
    return !settings.get(Setting.CLIENT_KEYS).isEmpty();
  }

  private MediaDriverLauncher launch(MediaDriverContext context) {
    String directory = settings.get(Setting.AERON_DIR);
    switch (settings.getEnum(Setting.DRIVER, DriverMode.class)) {
      case EMBEDDED -> {
        if (!directory.isEmpty()) {
          context.baseDirectory(Path.of(directory));
        }
      }
      case EXTERNAL -> {
        if (directory.isEmpty()) {
          throw settings.refuse(
              Setting.AERON_DIR, "must name the directory of the external media driver");
        }
        if (TopologySettings.hasKeys(settings)) {
          throw settings.refuse(
              Setting.KEY_FILE,
              "needs hotpair.driver = embedded: an external media driver does not check keys");
        }
        context.externalDirectory(Path.of(directory));
      }
    }
    return MediaDriverLauncher.launch(context);
  }

  /** What cannot be used at the start is refused by the setting's name. */
  private <T> Supplier<T> reader(Setting setting, Function<Path, T> read) {
    Path file = Path.of(settings.get(setting));
    try {
      Objects.requireNonNull(read.apply(file));
    } catch (IllegalArgumentException e) {
      throw settings.refuse(setting, e.getMessage());
    }
    return () -> read.apply(file);
  }
}
