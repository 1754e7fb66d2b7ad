package io.hotpair.benchmarks;

import io.hotpair.benchmarks.remote.Job;
import io.hotpair.benchmarks.remote.Launcher;
import io.hotpair.benchmarks.remote.Login;
import io.hotpair.benchmarks.remote.NamedHost;
import io.hotpair.benchmarks.remote.Payload;
import io.hotpair.benchmarks.system.AeronClusterSystem;
import io.hotpair.benchmarks.system.AeronClusterTuning;
import io.hotpair.benchmarks.system.Cores;
import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsBuilder;
import io.hotpair.engine.lab.commands.FlowOptions;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the comparison on the user's hosts. */
@Command(
    name = "hosts",
    description = {
      "Measures Hotpair and Aeron Cluster in turn on three or four hosts, through ssh, and writes an HTML report.",
      "With your own service, it measures only Hotpair."
    },
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class)
final class HostsCommand implements Runnable {
  /** The settings that could make the benchmark reach beyond its own processes and directories. */
  private static final Set<Setting> RESERVED =
      Set.of(
          Setting.CLUSTER,
          Setting.NODES,
          Setting.OBSERVERS,
          Setting.NODE_ID,
          Setting.WATCHDOG_HOST,
          Setting.WATCHDOGS,
          Setting.WATCHDOG_ID,
          Setting.INTERFACE,
          Setting.DIR,
          Setting.AERON_DIR,
          Setting.DRIVER,
          Setting.RETENTION,
          Setting.RETENTION_ARCHIVE_DIR,
          Setting.CPU_SEQUENCER,
          Setting.CPU_APPLY,
          Setting.CPU_RECEIVER,
          Setting.CPU_SENDER,
          Setting.CPU_CONDUCTOR);

  private static final int MAX_COUNT = 10_000;
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_RATE = 5_000_000;

  @Spec private CommandSpec spec;
  @Mixin private ServiceOptions serviceOptions;
  @Mixin private FlowOptions flow;

  @Option(
      names = "--host",
      required = true,
      split = ",",
      paramLabel = "HOST",
      description =
          "The hosts, as ssh knows them: two for the nodes, one for the watchdog or third node, and one for the client."
              + " Without a fourth, the third runs the client too.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--cores",
      required = true,
      paramLabel = "LIST",
      description =
          "The cores to use, such as 2-5,8. Give it once for all hosts, or once for each.")
  private List<String> cores = new ArrayList<>();

  @Option(
      names = "--address",
      split = ",",
      paramLabel = "ADDRESS",
      description =
          "Each host's IPv4 address for the measured traffic. Default: the address that ssh reaches.")
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--ssh-config",
      paramLabel = "FILE",
      description = "A configuration file for ssh, instead of your own.")
  private String sshConfig = "";

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "A directory on the hosts' local disks, for the jars and journals. Default: the home directory.")
  private String directory = "";

  @Option(
      names = "--java-home",
      paramLabel = "DIR",
      description = "The JDK on the hosts. Default: the java on their PATH.")
  private String javaHome = "";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "A new directory on this machine for the report. Default: hotpair-report- and the time.")
  private @Nullable Path out;

  @Option(
      names = "--measure",
      split = ",",
      paramLabel = "PART",
      description = "What to measure, as a list. Default: ${DEFAULT-VALUE}.",
      defaultValue = "latency,saturation,kill,hang")
  private List<Job.Part> parts = new ArrayList<>();

  @Option(
      names = "--rate",
      split = ",",
      paramLabel = "RATE",
      description =
          "Operations per second, as a list. The failovers use the first. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10000,50000,100000")
  private List<Long> rates = new ArrayList<>();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Runs per system and measurement, each with new processes. Default: 6, or 1 with --quick.")
  private @Nullable Integer runs;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Measured seconds per run and rate. Default: 10, or 3 with --quick.")
  private @Nullable Integer seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Maximum seconds of warm-up per run and rate. Default: 30, or 5 with --quick.")
  private @Nullable Integer warmUp;

  @Option(
      names = "--quick",
      description = "Try the setup in a few minutes. The result is only a rough estimate.")
  private boolean isQuick;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override one Hotpair setting. May be repeated.")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Option(
      names = "--peer-timeout-ms",
      paramLabel = "MS",
      description =
          "Aeron Cluster's leader heartbeat timeout in the failovers. 0 keeps its default of 10 s. Default: ${DEFAULT-VALUE}.",
      defaultValue = AeronClusterSystem.BEST_TIMEOUT_MS)
  private long peerTimeoutMs;

  @Option(
      names = "--peer-idle",
      paramLabel = "STRATEGY",
      description =
          "Aeron Cluster's idle strategy: ${COMPLETION-CANDIDATES}. Default: the best for the cores.")
  private AeronClusterTuning.@Nullable Idle peerIdle;

  @Option(
      names = "--peer-threads",
      paramLabel = "MODE",
      description =
          "Threading mode of Aeron Cluster's media drivers: ${COMPLETION-CANDIDATES}. Default: the best for the cores.")
  private AeronClusterTuning.@Nullable Threads peerThreads;

  @Override
  public void run() {
    Payload payload = new Payload();
    Job job = job(payload);
    String now =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .format(Instant.now());
    Path report = out != null ? out : Path.of("hotpair-report-" + now);
    new Launcher(job, report, new PrintStream(System.out, true, StandardCharsets.UTF_8))
        .run(new Login(sshConfig, directory, javaHome), payload);
  }

  private Job job(Payload payload) {
    List<NamedHost> hosts = hosts();
    rates.forEach(rate -> OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE));
    OptionChecks.requireIn(spec, "--peer-timeout-ms", peerTimeoutMs, 0, 10_000);
    Settings settings = serviceOptions.over(settings());
    ServiceKind service = ServiceKind.of(settings);
    Optional<Path> input = flow.fileFor(service);
    return new Job(
        "bench " + String.join(" ", spec.root().commandLine().getParseResult().originalArgs()),
        hosts,
        forHosts(settings, payload),
        checked(service, input, payload),
        parts.stream().distinct().toList(),
        rates.stream().distinct().toList(),
        count("--runs", runs, isQuick ? 1 : 6, MAX_COUNT),
        count("--warm-up", warmUp, isQuick ? 5 : 30, MAX_SECONDS),
        count("--seconds", seconds, isQuick ? 3 : 10, MAX_SECONDS),
        peerTimeoutMs,
        peerIdle,
        peerThreads);
  }

  private List<NamedHost> hosts() {
    int count = names.size();
    if (count < 3
        || count > 4
        || names.stream().anyMatch(name -> name.isBlank() || name.strip().startsWith("-"))) {
      throw new IllegalArgumentException("--host needs three or four host names, such as a,b,c,d");
    }
    if (cores.size() != 1 && cores.size() != count) {
      throw new IllegalArgumentException(
          "give --cores once, or once for each of the " + count + " hosts");
    }
    if (!addresses.isEmpty() && addresses.size() != count) {
      throw new IllegalArgumentException(
          "--address needs one address for each of the " + count + " hosts");
    }
    List<NamedHost> hosts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String address = addresses.isEmpty() ? "" : addresses.get(i).strip();
      hosts.add(
          new NamedHost(names.get(i).strip(), address, Cores.parse(cores.get(i % cores.size()))));
    }
    return NamedHost.forRoles(hosts);
  }

  private Settings settings() {
    Settings settings = Settings.defaults();
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      settings = settings.withWritten(override.getKey(), override.getValue());
    }
    for (Setting setting : RESERVED) {
      if (settings.isGiven(setting)) {
        throw new IllegalArgumentException(
            "the benchmark chooses " + setting.key() + " itself. Remove that --set");
      }
    }
    // The builder checks each value, which would otherwise fail only on the hosts.
    SettingsBuilder checked = settings.toBuilder();
    for (Setting setting : Setting.values()) {
      if (settings.isGiven(setting)) {
        checked.set(setting, settings.get(setting));
      }
    }
    return settings;
  }

  /** Returns the given settings, with the service's jars at their places on the hosts. */
  private static Map<String, String> forHosts(Settings settings, Payload payload) {
    Map<String, String> given = new LinkedHashMap<>();
    Stream.of(Setting.values())
        .filter(settings::isGiven)
        .forEach(each -> given.put(each.key(), settings.get(each)));
    given.computeIfPresent(Setting.SERVICE_JAR.key(), (key, jars) -> payload.addService(jars));
    return given;
  }

  /**
   * Reports a faulty input before anything is copied, and returns its name on the client's host.
   */
  private static String checked(ServiceKind service, Optional<Path> input, Payload payload) {
    service.open(input, 1, 1).close();
    return input.map(payload::addInput).orElse("");
  }

  private int count(String option, @Nullable Integer given, int otherwise, int max) {
    int count = given == null ? otherwise : given;
    OptionChecks.requireIn(spec, option, count, 1, max);
    return count;
  }
}
