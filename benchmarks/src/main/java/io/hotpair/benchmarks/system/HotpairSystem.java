package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A Hotpair cluster with a watchdog and two nodes, each in its own process.
 *
 * @param nodeClass a custom main class for the nodes, or null for the standard node
 */
public record HotpairSystem(
    String name, Settings pair, Class<?> nodeClass, CorePlacement cores, boolean isInLab)
    implements BenchSystem {
  private static final long SEED = 1;

  private static final String NAME = "hotpair";
  private static final String HOME = "pair";
  private static final Map<Setting, String> PATIENT_DEFAULTS =
      Map.of(
          Setting.PATIENCE_FLOOR_US,
          "3000000",
          Setting.PROGRESS_TIMEOUT_MS,
          "5000",
          Setting.IDLE,
          "backoff");

  /**
   * Creates a system with Hotpair's default settings and the given overrides. A core in the
   * overrides takes precedence over {@code cores}.
   *
   * @param size the operation length, which determines the service
   */
  public static HotpairSystem of(int size, CorePlacement cores, Map<String, String> overrides) {
    Settings settings =
        Settings.defaults()
            .with(Setting.SERVICE, Workload.service(size).name().toLowerCase(Locale.ROOT))
            .with(
                Setting.OPERATION_MAX_LENGTH,
                Math.max(size, Integer.parseInt(Setting.OPERATION_MAX_LENGTH.defaultValue())))
            // Counting lost operations requires the entire journal.
            .with(Setting.RETENTION, "keep");
    return new HotpairSystem(NAME, with(settings, overrides), null, cores, false);
  }

  /**
   * Returns a copy whose nodes run the given main class, which receives the arguments of {@code
   * hotpair}.
   */
  public HotpairSystem withNodes(Class<?> mainClass) {
    return new HotpairSystem(name, pair, mainClass, cores, isInLab);
  }

  /**
   * Returns a copy in which the client and each process have their own network namespace. A thread
   * of this process acts as the switch. This allows partitions, but makes each hop slower.
   */
  public HotpairSystem inLab() {
    Optional<String> why = NetworkLab.whyUnavailable();
    if (why.isPresent()) {
      throw new CommandException("network faults need network namespaces, which " + why.get());
    }
    return new HotpairSystem(name, pair, nodeClass, cores, true);
  }

  /**
   * Returns a copy with additional settings. Its name in the results is "hotpair" followed by the
   * variant.
   */
  public HotpairSystem variant(String variant, Map<String, String> overrides) {
    return new HotpairSystem(
        NAME + " " + variant, with(pair, overrides), nodeClass, cores, isInLab);
  }

  /**
   * Returns a copy with the primary embedded in the client's process, like an engine with an
   * in-process gateway.
   *
   * @param isAlone whether to kill the other node before the load starts
   */
  public BenchSystem embedded(boolean isAlone) {
    Settings patient =
        pair.isGiven(Setting.PATIENCE_FLOOR_US)
            ? pair
            : pair.with(Setting.PATIENCE_FLOOR_US, EmbeddedSystem.FAILURE_TIMEOUT_US);
    return new EmbeddedSystem(new HotpairSystem(name, patient, null, cores, false), isAlone);
  }

  /**
   * Returns a copy for the given number of sessions and subscribers. Unless overridden, it uses the
   * timeouts recommended in docs/operate/tuning.md, and an idle strategy that leaves the cores to
   * the clients.
   */
  public HotpairSystem forCrowd(int count) {
    return new HotpairSystem(name, pair.with(Setting.CLIENTS_MAX, count), nodeClass, cores, isInLab)
        .patient();
  }

  /** The same with long timeouts and idle threads that leave the cores to others, unless given. */
  public HotpairSystem patient() {
    Settings settings = pair;
    for (Map.Entry<Setting, String> entry : PATIENT_DEFAULTS.entrySet()) {
      if (!settings.isGiven(entry.getKey())) {
        settings = settings.with(entry.getKey(), entry.getValue());
      }
    }
    return new HotpairSystem(name, settings, nodeClass, cores, isInLab);
  }

  /** Returns the {@link FloorSystem} baseline for these settings, with 3 or 4 hops. */
  public BenchSystem floor(int hops) {
    return new FloorSystem(pair, cores, hops);
  }

  /** Returns the settings with free ports, and with the media drivers in the scratch directory. */
  static Settings in(Scratch scratch, Settings settings) {
    return settings
        .with(Setting.PORT_BASE, scratch.hosts().portBase())
        .with(Setting.AERON_DIR, scratch.memory());
  }

  /** Returns the number of a node's threads that handle operations. */
  public static int dutyThreadsOf(Settings settings) {
    return settings.getEnum(Setting.THREADS, ThreadingMode.class) == ThreadingMode.DEDICATED
        ? 2
        : 1;
  }

  /** Returns a node's {@code hotpair.dir}. */
  public static Path directoryOf(Scratch scratch, int nodeId) {
    return scratch.directory().resolve(HOME).resolve(Site.nameOf(nodeId));
  }

  private static Settings with(Settings settings, Map<String, String> overrides) {
    Settings changed = settings;
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      changed = changed.withWritten(override.getKey(), override.getValue());
    }
    return changed;
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("processes", "watchdog, 2 nodes, client");
    if (isInLab) {
      shown.put("network", "a namespace each, on a switch in user space");
    }
    shown.put("cores", cores.toString());
    shown.put("jvm", ChildJava.options());
    shown.put("environment", warmUpVariable());
    for (Setting setting : Setting.values()) {
      boolean isMain =
          switch (setting) {
            case SERVICE, CHANNEL, THREADS, IDLE, DURABILITY, PATIENCE_FLOOR_US -> true;
            case MTU -> pair.isGiven(setting);
            default -> !pair.get(setting).equals(setting.defaultValue());
          };
      if (isMain) {
        shown.put(setting.key(), pair.get(setting));
      }
    }
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    return new HotpairProcesses(scratch, site(scratch)).launch();
  }

  /**
   * Returns the assignment that asks nodes for the full warm-up, unless this process's environment
   * says otherwise. The process harness would shorten the warm-up.
   */
  static String warmUpVariable() {
    String name = "HOTPAIR_WARM_UP";
    return name + "=" + System.getenv().getOrDefault(name, "full");
  }

  /** Sets up the cluster in the same way as a drill. */
  public Site site(Scratch scratch) {
    Settings own = in(scratch, pair);
    NetworkLab lab = isInLab ? NetworkLab.create(Testbed.hostsOf(own), SEED) : null;
    try {
      Optional<Path> home = Optional.of(scratch.directory().resolve(HOME));
      Hosts hosts = scratch.hosts();
      Testbed testbed =
          hosts.isLocal() ? new BenchTestbed(lab, nodeClass, cores) : new HostsTestbed(hosts, own);
      return Site.ofPair(home, own, testbed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Starts processes with the JVM options that all systems share, and pins each node to its core.
   */
  private record BenchTestbed(NetworkLab lab, Class<?> nodeClass, CorePlacement cores)
      implements Testbed {

    @Override
    public Settings adapt(String process, Settings settings) {
      Settings own = Testbed.super.adapt(process, settings);
      boolean isPinned =
          !own.get(Setting.CPU_SEQUENCER).equals(Setting.CPU_SEQUENCER.defaultValue());
      return isPinned || process.equals(CLIENT)
          ? own
          : own.with(Setting.CPU_SEQUENCER, cores.coreOf(own.getInt(Setting.NODE_ID)));
    }

    @Override
    public List<String> command(String process, List<String> arguments) {
      boolean isOther = nodeClass != null && !process.equals(Site.WATCHDOG);
      String mainClass = isOther ? nodeClass.getName() : JavaCommand.MAIN_CLASS;
      List<String> wrapper = new ArrayList<>(prefix(process));
      wrapper.addAll(List.of("env", warmUpVariable()));
      return ChildJava.command(wrapper, mainClass, arguments);
    }
  }
}
