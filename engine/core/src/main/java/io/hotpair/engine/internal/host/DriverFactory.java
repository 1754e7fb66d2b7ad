package io.hotpair.engine.internal.host;

import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.config.DriverMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.journal.disk.JnaThread;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.socket.Offloads;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;

/**
 * Starts a process's embedded media driver, or finds an external driver, and connects to it. With
 * shared threading, the thread that invokes the driver runs all of its agents.
 *
 * <p>The launch methods throw {@link io.hotpair.transport.TransportException} if the driver cannot
 * be started or found, or has too little memory. The error handler receives later errors and
 * low-memory warnings.
 */
public record DriverFactory(Settings settings, ThreadSettings threads, Topology topology) {
  /**
   * The number of clients that a node's driver must support: the maximum number of sessions in a
   * cluster, plus the same number of subscribers.
   */
  private static final int CLIENTS = 2 * 1024;

  /**
   * Launches the driver for a node. The Aeron client gets its own thread in every threading mode,
   * because cleaning up after a departed peer or client takes longer than the watchdog's
   * failure-detection timeout.
   */
  public MediaDriverLauncher forNode(int nodeId, ErrorHandler onError) {
    return launch(
        ofOneNode(pinned(serving("node-" + nodeId, onError, CLIENTS)))
            .bufferNeed(BufferNeed.ofNode(topology)));
  }

  /**
   * Lets the sequencing thread run the driver in both threading modes, unless the user has given
   * the driver a core. The driver's own threads would add three handoffs to each operation.
   */
  private MediaDriverContext ofOneNode(MediaDriverContext context) {
    return isPinned(settings) ? context : context.threadingMode(ThreadingMode.INVOKER);
  }

  /** Returns whether one of the driver's threads has a core, so that all three threads exist. */
  public static boolean isPinned(Settings settings) {
    return Stream.of(Setting.CPU_RECEIVER, Setting.CPU_SENDER, Setting.CPU_CONDUCTOR)
        .anyMatch(core -> settings.getInt(core) != PinnedAgent.ANY_CORE);
  }

  /** Launches the driver for a node of the warm-up, with room for only a few clients. */
  public MediaDriverLauncher forScratchNode(ErrorHandler onError) {
    return launch(ofOneNode(serving("warm-up", onError, 2 * settings.getInt(Setting.CLIENTS_MAX))));
  }

  /** Launches the driver for a process that hosts replicas of several components. */
  public MediaDriverLauncher forComponents(int components, ErrorHandler onError) {
    BufferNeed need = BufferNeed.ofNode(topology).forGroups(components);
    return launch(pinned(serving("host", onError, components * CLIENTS)).bufferNeed(need));
  }

  /** Launches the driver for a process that hosts the watchdogs of several components. */
  public MediaDriverLauncher forWatchdogs(int components, ErrorHandler onError) {
    BufferNeed need = BufferNeed.ofWatchdog(topology).forGroups(components);
    return launch(context("watchdog", onError).bufferNeed(need));
  }

  public MediaDriverLauncher forWatchdog(ErrorHandler onError) {
    return forWatchdogs(1, onError);
  }

  /**
   * Launches the driver for a client. All clients use the same driver name, so the next client
   * removes the files that a killed client left behind.
   */
  public MediaDriverLauncher forClient(ErrorHandler onError) {
    return launch(context("client", onError).bufferNeed(BufferNeed.ofClient(topology)));
  }

  /**
   * Launches one driver for all clients and subscribers of a program. The driver runs on its own
   * threads. Each client receives from every node, so this driver needs more capacity than a node's
   * driver.
   */
  public MediaDriverLauncher forManyClients(ErrorHandler onError) {
    return launch(
        context("client", onError)
            .threadingMode(threads.isShared() ? ThreadingMode.SHARED : ThreadingMode.DEDICATED)
            .clientInvoker(false)
            .clients(topology.nodeIds().size() * CLIENTS)
            .bufferNeed(BufferNeed.ofClient(topology)));
  }

  /** Launches one driver for many clients and subscribers, which all run on the caller's thread. */
  public MediaDriverLauncher forPolledClients(ErrorHandler onError) {
    return launch(
        context("client", onError)
            .clients(topology.nodeIds().size() * CLIENTS)
            .bufferNeed(BufferNeed.ofClient(topology)));
  }

  /** Launches the driver for any other process, without checking that there is enough memory. */
  public MediaDriverLauncher forOther(String name, ErrorHandler onError) {
    return launch(context(name, onError));
  }

  /** Checks the driver's settings and key files as a launch does, but starts nothing. */
  public void validate(boolean isNode) {
    ErrorHandler unused = error -> {};
    located(isNode ? pinned(serving("check", unused, CLIENTS)) : context("check", unused));
  }

  private MediaDriverContext context(String name, ErrorHandler onError) {
    MediaDriverContext context =
        new MediaDriverContext()
            .name(name)
            .errorHandler(onError)
            .threadingMode(threads.isShared() ? ThreadingMode.INVOKER : ThreadingMode.DEDICATED)
            .idleStrategy(threads.idle()::newStrategy)
            .offloads(settings.getBoolean(Setting.UDP_OFFLOADS))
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

  /** Other processes may read the same settings, so only a node's real driver is pinned. */
  private MediaDriverContext pinned(MediaDriverContext context) {
    ThreadFactory receiver = pinning(Setting.CPU_RECEIVER);
    ThreadFactory sender = pinning(Setting.CPU_SENDER);
    ThreadFactory conductor = pinning(Setting.CPU_CONDUCTOR);
    return context.driverAdjustment(driver ->
        driver
            .receiverThreadFactory(receiver)
            .senderThreadFactory(sender)
            .conductorThreadFactory(conductor));
  }

  private ThreadFactory pinning(Setting setting) {
    int core = PinnedAgent.coreOf(settings, setting);
    return agent ->
        new Thread(() -> {
          PinnedAgent.pin(core);
          agent.run();
        });
  }

  private boolean areClientsKnown() {
    return !settings.get(Setting.CLIENT_KEYS).isEmpty();
  }

  private MediaDriverLauncher launch(MediaDriverContext context) {
    MediaDriverLauncher driver = MediaDriverLauncher.launch(located(context));
    if (Offloads.areLinked()) {
      JnaThread.release();
    }
    return driver;
  }

  private MediaDriverContext located(MediaDriverContext context) {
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
    return context;
  }

  /**
   * Returns a supplier that rereads the file named by a setting. Reads the file once now, so that
   * an invalid file is reported at startup under the setting's name.
   */
  private <T> Supplier<T> reader(Setting setting, Function<Path, T> read) {
    Path file = Path.of(settings.get(setting));
    try {
      Objects.requireNonNull(read.apply(file));
    } catch (IllegalArgumentException e) {
      throw settings.refuse(setting, e.getMessage()).retryable();
    }
    return () -> read.apply(file);
  }
}
