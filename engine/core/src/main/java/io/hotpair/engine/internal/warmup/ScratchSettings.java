package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.config.ChannelMode;
import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Derives the settings of a scratch cluster from those of a real process. The scratch cluster runs
 * the same code, but shares no address, directory, key or core with the real cluster.
 */
final class ScratchSettings {
  /** Longer operations would need much larger buffers, and run no other code. */
  private static final int MAX_OPERATION_LENGTH = 32 << 10;

  /** The settings that are taken over. They choose code paths, and name no resource. */
  private static final Set<Setting> COPIED =
      EnumSet.of(
          Setting.DURABILITY,
          Setting.THREADS,
          Setting.SECOND_ANSWER_US,
          Setting.ACK_HOLD_US,
          Setting.DIGEST_INTERVAL);

  private static final String LOOPBACK = "127.0.0.1";
  private static final int RING_SIZE = 1024;
  private static final int SESSION_WINDOW = 512;
  private static final int CLIENTS = 16;
  private static final long OUTPUT_LOG_BYTES = 64 << 20;

  /** No scratch process is ever suspected, however little processor time it gets. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final Duration SESSION_TIMEOUT = Duration.ofHours(1);
  private static final int PORT_ATTEMPTS = 100;
  private static final int MAX_PORT_BASE = 65_000;

  private ScratchSettings() {}

  /** Returns the length in bytes of the longest operation that the scratch cluster accepts. */
  static int maxOperationLength(Settings real) {
    return Math.min(MAX_OPERATION_LENGTH, real.getInt(Setting.OPERATION_MAX_LENGTH));
  }

  /**
   * Returns the settings that the scratch cluster's processes have in common.
   *
   * <p>The cluster always uses unicast, so that no datagram can leave the host. Its media drivers
   * keep their buffers in the directory, because a container's shared memory has no room for them.
   *
   * @param directory an existing directory. If the real process has a key, a new key is stored
   *     there.
   * @throws IOException if no ports are free, or the key cannot be stored.
   */
  static Settings of(Settings real, Path directory) throws IOException {
    Settings scratch = real.inEffect();
    for (Setting setting : Setting.values()) {
      if (scratch.isGiven(setting) && !COPIED.contains(setting)) {
        scratch = scratch.with(setting, setting.defaultValue());
      }
    }
    if (!real.get(Setting.CLIENT_KEYS).isEmpty()) {
      scratch = SenderKeys.enable(scratch, directory);
    } else if (!real.get(Setting.KEY_FILE).isEmpty()) {
      Path key = directory.resolve("key");
      KeyFile.write(key, List.of(KeyFile.newKey()));
      scratch = scratch.with(Setting.KEY_FILE, key);
    }
    // Threads that spin or yield would take the cores of the real process.
    boolean isWaiting = IdleMode.of(real, Setting.IDLE) == IdleMode.WAIT;
    return scratch
        .with(Setting.CLUSTER, "warm-up")
        .with(Setting.CHANNEL, ChannelMode.UNICAST)
        .with(Setting.PORT_BASE, freePortBase())
        .with(Setting.MTU, TopologySettings.mtuOf(real))
        .with(Setting.AERON_DIR, directory.resolve("drivers"))
        .with(Setting.IDLE, isWaiting ? IdlePolicy.WAIT : IdlePolicy.BACKOFF)
        .with(Setting.OPERATION_MAX_LENGTH, maxOperationLength(real))
        .with(Setting.RING_SIZE, RING_SIZE)
        .with(Setting.SESSION_WINDOW, SESSION_WINDOW)
        .with(Setting.CLIENTS_MAX, CLIENTS)
        .with(Setting.SESSION_TIMEOUT_MS, SESSION_TIMEOUT)
        .with(Setting.PATIENCE_FLOOR_US, TIMEOUT)
        .with(Setting.PATIENCE_CEILING_US, TIMEOUT)
        .with(Setting.PATIENCE_START_MS, TIMEOUT)
        .with(Setting.PROGRESS_TIMEOUT_MS, 0)
        .with(Setting.OUTPUT_LOG_BYTES, OUTPUT_LOG_BYTES)
        .with(Setting.DISK_LOW_BYTES, 0);
  }

  /**
   * Lets the operating system choose the ports. They are then in its ephemeral range, where they
   * cannot be the fixed ports of a real process that is about to start.
   */
  private static int freePortBase() throws IOException {
    for (int i = 0; i < PORT_ATTEMPTS; i++) {
      try (DatagramSocket first = bind(0)) {
        int base = first.getLocalPort();
        if (base <= MAX_PORT_BASE && areOthersFree(base)) {
          return base;
        }
      }
    }
    throw new BindException("no ports are free on " + LOOPBACK);
  }

  @SuppressWarnings("AddressSelection") // the address is a literal
  private static DatagramSocket bind(int port) throws IOException {
    return new DatagramSocket(new InetSocketAddress(LOOPBACK, port));
  }

  private static boolean areOthersFree(int base) throws IOException {
    Topology pair =
        Topology.builder(Topology.Mode.UNICAST)
            .portBase(base)
            .node(0, LOOPBACK)
            .node(1, LOOPBACK)
            .build();
    int[] ports = {
      pair.feedPort(1), base + Topology.WATCHDOG_ID, pair.ingressPort(0), pair.ingressPort(1)
    };
    for (int port : ports) {
      try {
        bind(port).close();
      } catch (BindException e) {
        return false;
      }
    }
    return true;
  }
}
