package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A Hotpair cluster whose load comes through a SoupBinTCP gateway in another process. */
public record GatewaySystem(HotpairSystem cluster) implements BenchSystem {
  private static final String GATEWAY = "gateway";
  private static final Pattern PORT = Pattern.compile("listens on [0-9.]+:([0-9]+)");
  private static final int MAX_CLIENTS = 256;

  @Override
  public String name() {
    return cluster.name() + " gateway";
  }

  @Override
  public Map<String, String> settings() {
    return cluster.settings();
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    RunningGateway running = new RunningGateway(scratch, cluster.site(scratch));
    running.launch();
    return running;
  }

  private static List<String> command(Site site) {
    String users =
        IntStream.range(0, MAX_CLIENTS)
            .mapToObj(id -> "u" + id + "=session:bench-" + id)
            .collect(Collectors.joining(","));
    return site.clientCommand(
        GATEWAY,
        "--end-with-stdin",
        "--set=hotpair.gateway.users=" + users,
        "--set=hotpair.gateway.in.flight.max=4096", // as for the Java client
        "--set=hotpair.gateway.listen=127.0.0.1:0",
        "--set=hotpair.gateway.status.listen=off");
  }

  private static final class RunningGateway extends HotpairProcesses {
    private int port;
    private int clients;

    RunningGateway(Scratch scratch, Site site) {
      super(
          scratch,
          site,
          (name, isFirst) -> name.equals(GATEWAY) ? command(site) : site.command(name, isFirst));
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
      return new GatewayTarget(port, "u" + clients++ % MAX_CLIENTS, window, sink);
    }
  }
}
