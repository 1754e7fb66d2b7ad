package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.LoadOptions;
import io.hotpair.benchmarks.system.AeronClusterSystem;
import io.hotpair.benchmarks.system.AeronClusterTuning;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.CorePlacement;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.RatisSystem;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.config.DurabilityMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.transport.channel.DriverSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options that the rigs share. */
final class LoadArguments {
  /** The systems that Hotpair can be compared with. */
  enum Peer {
    AERON_CLUSTER,
    RATIS,
    FLOOR;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The default warm-up, which is long enough for the JIT compiler to optimize the hot path. */
  private static final double WARM_UP_S = 40;

  private static final double SECONDS = 20;
  static final double QUICK_SECONDS = 5;
  private static final double QUICK_ALL_S = 110;
  private static final double START_S = 4;
  private static final double LEAST_WARM_UP_S = 2;

  @Option(
      names = "--size",
      paramLabel = "BYTES",
      description =
          "0 sends generated orders to the order book. 48 to 65536 sends puts of that many bytes to"
              + " the key-value service. Default: ${DEFAULT-VALUE}.",
      defaultValue = "0")
  private int size;

  @Option(
      names = "--headline",
      description =
          "Run the headline workload: the order book with its outputs and a subscriber, at an"
              + " Ethernet MTU.")
  private boolean isHeadline;

  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description =
          "Run the headline workload with the orders of this LOBSTER or ITCH 5.0 file, instead of"
              + " generated orders.")
  private Path orders;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed for generated operations.",
      defaultValue = "1")
  private long seed;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of clients, all driven by one thread. Default: ${DEFAULT-VALUE}.",
      defaultValue = "1")
  private int clients;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Runs per system, each with new processes. Default: 5, or 1 with --quick.")
  private Integer runs;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Measured seconds per run. Default: 20, or 5 with --quick.")
  private Double seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description =
          "Maximum seconds of warm-up load per run. 0 measures cold processes. Default: 40, 180"
              + " for the saturated rate, or with --quick what fits in two minutes.")
  private Double warmUp;

  @Option(
      names = "--cores",
      paramLabel = "PLACEMENT",
      description =
          "Placement of the nodes' threads: any, or spread over the cores. Default:"
              + " ${DEFAULT-VALUE}.",
      defaultValue = "spread")
  private CorePlacement cores;

  @Option(
      names = "--mtu",
      paramLabel = "BYTES",
      description =
          "Maximum datagram size in bytes. Default: Hotpair's default, or 1408 for the headline"
              + " workload and in a comparison with Aeron Cluster.")
  private Integer mtu;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override one Hotpair setting. May be repeated.")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(
      names = "--peer-timeout-ms",
      paramLabel = "MS",
      description =
          "Aeron Cluster's leader heartbeat timeout, with its other timeouts in proportion. 0 keeps its default of 10 s.",
      defaultValue = "0")
  private long peerTimeoutMs;

  @Option(
      names = "--peer-idle",
      paramLabel = "STRATEGY",
      description =
          "Aeron Cluster's idle strategy: ${COMPLETION-CANDIDATES}. Default: yield, or nap with --measure threads.")
  private AeronClusterTuning.Idle peerIdle;

  @Option(
      names = "--peer-threads",
      paramLabel = "MODE",
      description =
          "Threading mode of Aeron Cluster's media drivers: ${COMPLETION-CANDIDATES}. Default:"
              + " ${DEFAULT-VALUE}.",
      defaultValue = "shared")
  private AeronClusterTuning.Threads peerThreads;

  @Option(
      names = "--peer-also",
      split = ",",
      paramLabel = "IDLE/THREADS/CORES",
      description =
          "Further setups of Aeron Cluster to run in turn, such as sleep/invoker/any. The parts are values of --peer-idle, --peer-threads and --cores.")
  private List<String> peerSetups = new ArrayList<>();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Directory for journals during the run. Default: ${DEFAULT-VALUE}.",
      defaultValue = "hotpair-bench")
  private Path directory;

  @Option(
      names = "--quick",
      description = "Finish in two minutes. The result is only a rough estimate.")
  private boolean isQuick;

  private TradingDay day;

  boolean isHeadline() {
    return isHeadline || orders != null;
  }

  /** Returns the operations of the headline workload, if it was chosen. */
  Optional<TradingDay> headline() {
    if (day == null && isHeadline()) {
      day = orders == null ? TradingDay.generate(seed) : TradingDay.read(orders);
    }
    return Optional.ofNullable(day);
  }

  /** Replaces the defaults of {@code --runs} and {@code --seconds}, except with {@code --quick}. */
  void defaultTo(int defaultRuns, double defaultSeconds) {
    if (!isQuick) {
      runs = Objects.requireNonNullElse(runs, defaultRuns);
      seconds = Objects.requireNonNullElse(seconds, defaultSeconds);
    }
  }

  /** Saves the nodes' own warm-up of the data path, unless {@code --set} asks for it. */
  void skipDataPathWarmUp() {
    overrides.putIfAbsent(Setting.WARM_UP.key(), "failover");
  }

  /**
   * Lets all systems' idle threads sleep, so that a thread's CPU time is its work.
   *
   * @param against the settings of another Hotpair in the comparison
   */
  void avoidSpinning(Map<String, String> against) {
    overrides.putIfAbsent(Setting.IDLE.key(), "wait");
    peerIdle = Objects.requireNonNullElse(peerIdle, AeronClusterTuning.Idle.NAP);
    Stream<String> strategies =
        Stream.of(
            overrides.get(Setting.IDLE.key()),
            against.getOrDefault(Setting.IDLE.key(), "wait"),
            peerIdle.toString());
    if (Stream.concat(strategies, peerSetups.stream())
        .anyMatch(text -> text.matches("(?i)(spin|yield|auto|default)(/.*)?"))) {
      throw new IllegalArgumentException(
          "--measure threads would count a spinning or yielding thread's wait as work. Use hotpair.idle=wait, and nap for Aeron Cluster");
    }
  }

  int runs() {
    return runs != null ? runs : isQuick ? 1 : 5;
  }

  boolean isQuick() {
    return isQuick;
  }

  /**
   * Returns the load options.
   *
   * @param loads the number of systems times the number of rates. With {@code --quick}, these loads
   *     share two minutes.
   */
  LoadOptions options(int loads) {
    return options(loads, WARM_UP_S);
  }

  /** Like {@link #options(int)}, with another default for the longest warm-up. */
  LoadOptions options(int loads, double warmUpSeconds) {
    return new LoadOptions(
        size,
        headline(),
        seed,
        clients,
        runs(),
        warmUp != null ? warmUp : isQuick ? quickWarmUpSeconds(loads) : warmUpSeconds,
        seconds != null ? seconds : isQuick ? QUICK_SECONDS : SECONDS,
        directory);
  }

  /**
   * Returns the warm-up per load with {@code --quick}. Warm-ups get most of the two minutes,
   * because JIT compilation dominates at first. Two seconds after startup, any system measures 5 ms
   * instead of 0.1 ms.
   */
  static double quickWarmUpSeconds(int loads) {
    double left = QUICK_ALL_S / loads - START_S - QUICK_SECONDS;
    return Math.max(LEAST_WARM_UP_S, Math.min(WARM_UP_S, left));
  }

  HotpairSystem hotpair() {
    return mtu == null && isHeadline() ? hotpair(DriverSettings.MTU_LENGTH) : hotpair(mtu);
  }

  private HotpairSystem hotpair(Integer mtuLength) {
    Map<String, String> settings = new LinkedHashMap<>(overrides);
    if (mtuLength != null) {
      settings.putIfAbsent(Setting.MTU.key(), mtuLength.toString());
    }
    return HotpairSystem.of(size, cores, settings);
  }

  /** Returns Hotpair, followed by the systems to compare it with. */
  List<BenchSystem> hotpairAnd(Peer peer) {
    if (peer != Peer.AERON_CLUSTER && !peerSetups.isEmpty()) {
      throw new IllegalArgumentException("--peer-also needs --peer aeron-cluster");
    }
    int both = mtu == null ? DriverSettings.MTU_LENGTH : mtu;
    boolean isFsyncing =
        hotpair().pair().getEnum(Setting.DURABILITY, DurabilityMode.class) == DurabilityMode.FORCED;
    return switch (peer) {
      case AERON_CLUSTER -> {
        List<BenchSystem> systems = new ArrayList<>(List.of(hotpair(both)));
        var tuning =
            new AeronClusterTuning(
                Objects.requireNonNullElse(peerIdle, AeronClusterTuning.Idle.YIELD),
                peerThreads,
                isFsyncing,
                AeronClusterTuning.Log.like(hotpair().pair()));
        systems.add(new AeronClusterSystem(size, peerTimeoutMs, tuning, both, cores, false));
        peerSetups.forEach(setup -> systems.add(peerVariant(setup, tuning, both)));
        yield systems;
      }
      case RATIS -> List.of(hotpair(), new RatisSystem(size));
      case FLOOR -> List.of(hotpair(), hotpair().floor(3), hotpair().floor(4));
    };
  }

  private BenchSystem peerVariant(String setup, AeronClusterTuning first, int mtuLength) {
    String[] parts = setup.toUpperCase(Locale.ROOT).split("/", -1);
    try {
      if (parts.length == 3) {
        var tuning =
            new AeronClusterTuning(
                AeronClusterTuning.Idle.valueOf(parts[0]),
                AeronClusterTuning.Threads.valueOf(parts[1]),
                first.isFsyncing(),
                first.log());
        return new AeronClusterSystem(
            size, peerTimeoutMs, tuning, mtuLength, CorePlacement.valueOf(parts[2]), true);
      }
    } catch (IllegalArgumentException e) {
      throw invalidSetup(setup, e);
    }
    throw invalidSetup(setup, null);
  }

  private static IllegalArgumentException invalidSetup(String setup, Exception cause) {
    return new IllegalArgumentException(
        "--peer-also '"
            + setup
            + "' must be values of --peer-idle, --peer-threads and --cores, such as sleep/invoker/any",
        cause);
  }
}
