package io.hotpair.benchmarks.system;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.transport.channel.DriverSettings;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/** The settings that determine Aeron Cluster's performance on a machine. */
public record AeronClusterTuning(Idle idle, Threads threads, boolean isFsyncing, Log log) {
  /** How the leader sends its log. Clients send only to the leader, and always use unicast. */
  public enum Log {
    MULTI_DESTINATION_CAST,
    MULTICAST;

    /** Returns the transport that is like that of a Hotpair cluster. */
    public static Log like(Settings hotpair) {
      return hotpair.get(Setting.CHANNEL).equalsIgnoreCase("multicast")
          ? MULTICAST
          : MULTI_DESTINATION_CAST;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The idle strategy of all threads of a node. */
  public enum Idle {
    /** Busy-spins, which needs a core for each thread. */
    SPIN,
    /** Yields to other threads without sleeping. */
    YIELD,
    /** Spins briefly, and then parks for up to 100 microseconds. */
    BACKOFF,
    /** Parks for the shortest time that the kernel allows. */
    SLEEP,
    /** Parks for a millisecond, so that a thread's CPU time under load is its work. */
    NAP,
    /** Aeron's default, which spins, yields, and then parks for up to a millisecond. */
    DEFAULT;

    IdleStrategy newStrategy() {
      return switch (this) {
        case SPIN -> IdleMode.SPIN.newStrategy();
        case YIELD -> IdleMode.YIELD.newStrategy();
        case BACKOFF -> IdleMode.BACKOFF.newStrategy();
        case SLEEP -> new SleepingIdleStrategy();
        case NAP -> new SleepingIdleStrategy(TimeUnit.MILLISECONDS.toNanos(1));
        case DEFAULT -> new BackoffIdleStrategy();
      };
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The threading mode of a node's media driver. */
  public enum Threads {
    /** The driver shares one thread with the archive. */
    INVOKER(ThreadingMode.INVOKER, 3, "driver and archive INVOKER on one thread"),
    /** The driver has one thread. */
    SHARED(ThreadingMode.SHARED, 4, "driver SHARED, archive SHARED"),
    /** The driver has three threads. */
    DEDICATED(ThreadingMode.DEDICATED, 6, "driver DEDICATED, archive SHARED");

    private final ThreadingMode mode;
    private final int count;
    private final String description;

    Threads(ThreadingMode mode, int count, String description) {
      this.count = count;
      this.mode = mode;
      this.description = description;
    }

    /** Returns the number of a node's threads that handle operations. */
    public int count() {
      return count;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the level at which the archive fsyncs the log's data before it counts as appended. */
  int fileSyncLevel() {
    return isFsyncing ? 1 : 0;
  }

  /** Describes the threads, for the report. */
  String describeThreads() {
    return threads.description + ", consensus module, service; client INVOKER";
  }

  /** Returns the media driver settings of a node. */
  MediaDriver.Context nodeDriver(int mtuLength) {
    return driver(mtuLength)
        .threadingMode(threads.mode)
        .sharedIdleStrategy(idle.newStrategy())
        .conductorIdleStrategy(idle.newStrategy())
        .senderIdleStrategy(idle.newStrategy())
        .receiverIdleStrategy(idle.newStrategy());
  }

  /**
   * Returns the media driver settings that nodes and clients share. The socket buffers and the
   * receiver window are as large as Hotpair's, because Aeron's defaults limit throughput.
   */
  static MediaDriver.Context driver(int mtuLength) {
    return new MediaDriver.Context()
        .mtuLength(mtuLength)
        .ipcMtuLength(mtuLength)
        .socketRcvbufLength(DriverSettings.receiveBufferLength())
        .socketSndbufLength(DriverSettings.sendBufferLength())
        .initialWindowLength(DriverSettings.receiverWindowLength())
        .termBufferSparseFile(true)
        .dirDeleteOnStart(true);
  }
}
