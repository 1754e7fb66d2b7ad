package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.engine.operator.console.ShownPair;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves a status page and Prometheus metrics for this host's processes. */
@Command(
    name = "console",
    description = {
      "Serves a status page and Prometheus metrics. Start one console on each host, with the"
          + " settings of that host's processes. It runs until SIGTERM or Ctrl-C.",
      "The console is read-only, and reads the same data as 'hotpair status'."
    })
public final class ConsoleCommand extends Subcommand {
  private static final int GREATEST_PORT = 65_535;

  @Mixin private SettingsOptions options;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = ConsoleServer.DEFAULT_PORT,
      description = "HTTP port. Use the same port on all hosts (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "Address to listen on (default: ${DEFAULT-VALUE}, local access only). There is no"
              + " authentication.")
  private String listen;

  /** The settings files of further nodes on this host, for a development cluster. */
  @Option(names = "--and", hidden = true)
  private List<Path> others = new ArrayList<>();

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  @Override
  protected boolean isServer() {
    return true;
  }

  @Override
  public Integer call() throws Exception {
    if (port < 0 || port > GREATEST_PORT) {
      throw new CommandException("--port " + port + ": must be 1 to " + GREATEST_PORT);
    }
    InetSocketAddress address = new InetSocketAddress(listen, port);
    if (address.isUnresolved()) {
      throw new CommandException("--listen " + listen + " is not an address of this host");
    }
    Map<String, Settings> processes = new LinkedHashMap<>(options.onThisHost());
    others.stream()
        .map(Settings::load)
        .forEach(it -> processes.put("node-" + it.get(Setting.NODE_ID), it));
    List<ShownPair> pairs =
        others.isEmpty()
            ? ShownPair.of(options)
            : List.of(ShownPair.ofDevelopment(options.settings()));
    Lifetime lifetime = new Lifetime(isTied);
    try (ConsoleServer server = ConsoleServer.start(address, processes, pairs)) {
      String host = server.address().getAddress().getHostAddress();
      printLine("hotpair console: http://" + host + ":" + server.address().getPort());
      lifetime.await();
    }
    return 0;
  }
}
