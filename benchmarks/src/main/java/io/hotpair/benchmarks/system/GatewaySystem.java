package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.session.SessionName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A Hotpair cluster whose load comes through a SoupBinTCP gateway in another process.
 *
 * @param users how many users share the load of one client, or 0 if each client is one user
 * @param build the build that runs all processes, or null for this one
 */
public record GatewaySystem(String name, HotpairSystem cluster, int users, OtherBuild build)
    implements BenchSystem {
  private static final String GATEWAY = "gateway";
  private static final Pattern PORT = Pattern.compile("listens on [0-9.]+:([0-9]+)");
  private static final int MAX_CLIENTS = 256;

  /** The initial heap that the manual names for many users. */
  private static final String HEAP = "-Xms1g";

  public GatewaySystem(HotpairSystem cluster) {
    this(cluster.name() + " gateway", cluster, 0, null);
  }

  /** Returns a Hotpair cluster of any build, behind a gateway with this many users. */
  public static GatewaySystem of(BenchSystem system, int users) {
    if (users < 1 || users > SessionName.MAX_NAMES) {
      throw new IllegalArgumentException(
          "the number of users must be from 1 to " + SessionName.MAX_NAMES);
    }
    if (system instanceof OtherBuild other) {
      return new GatewaySystem(other.name(), other.cluster(), users, other);
    }
    if (system instanceof HotpairSystem own) {
      return new GatewaySystem(own.name(), own, users, null);
    }
    throw new IllegalArgumentException(system.name() + " has no gateway. Omit --peer");
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown =
        new LinkedHashMap<>(build == null ? cluster.settings() : build.settings());
    if (users > 0) {
      shown.put("users", Integer.toString(users));
      shown.put("gateway's jvm", "the options of its launcher, and " + HEAP);
      shown.computeIfPresent("jvm", (key, jvm) -> jvm + ", and " + HEAP);
    }
    return shown;
  }

  private List<String> command(Site site, String name, boolean isFirst) {
    boolean isGateway = name.equals(GATEWAY);
    List<String> command = isGateway ? gatewayCommand(site) : site.command(name, isFirst);
    boolean isLarge = users > 0 && !name.equals(Site.WATCHDOG);
    if (build != null) {
      return build.command(command, isLarge ? HEAP : "");
    }
    return ChildJava.withOptions(
        isGateway ? ChildJava.asGateway(command) : command, isLarge ? List.of(HEAP) : List.of());
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    RunningGateway running = new RunningGateway(scratch, cluster.site(scratch));
    running.launch();
    return running;
  }

  private List<String> gatewayCommand(Site site) {
    String targets =
        IntStream.range(0, users > 0 ? users : MAX_CLIENTS)
            .mapToObj(id -> "u" + id + "=session:bench-" + id)
            .collect(Collectors.joining(","));
    return site.clientCommand(
        GATEWAY,
        "--end-with-stdin",
        "--set=hotpair.gateway.users=" + targets,
        "--set=hotpair.gateway.in.flight.max=4096", // as for the Java client
        "--set=hotpair.gateway.connections.max=" + Math.max(users, MAX_CLIENTS),
        "--set=hotpair.gateway.listen=127.0.0.1:0",
        "--set=hotpair.gateway.status.listen=off");
  }

  private final class RunningGateway extends HotpairProcesses {
    private int port;
    private int clients;

    RunningGateway(Scratch scratch, Site site) {
      super(scratch, site, (name, isFirst) -> command(site, name, isFirst));
    }

    @Override
    void startAll() {
      super.startAll();
      ChildProcess gateway = fleet.start(GATEWAY);
      await("the gateway's start", START_TIMEOUT_S, () -> findPort(gateway), fleet::requireAlive);
    }

    private boolean findPort(ChildProcess gateway) {
      Matcher found = PORT.matcher(gateway.lastLine());
      port = found.find() ? Integer.parseInt(found.group(1)) : 0;
      return port != 0;
    }

    @Override
    public LoadTarget connect(LoadTarget.AnswerSink sink) {
      int window = site.clientSettings().getInt(Setting.SESSION_WINDOW);
      if (users > 0) {
        return new GatewayUsers(port, users, window, sink);
      }
      GatewayTarget target = new GatewayTarget(port, "u" + clients++ % MAX_CLIENTS, window, sink);
      await("the login", START_TIMEOUT_S, target::isLoggedIn, target::poll);
      return target;
    }
  }
}
