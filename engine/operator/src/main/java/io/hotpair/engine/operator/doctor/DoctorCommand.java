package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.internal.host.NativeAccess;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.report.Json;
import io.hotpair.transport.TransportException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a host before it runs a node, a watchdog or a client. */
@Command(
    name = "doctor",
    description = {
      "Checks the settings, this host and the network. Run it on all hosts at the same time.",
      "It contacts only the configured hosts, and does not disturb a running cluster."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:no check failed", "1:a check failed", "2:an option or a setting is invalid"})
public final class DoctorCommand extends Subcommand {
  private static final int MAX_WAIT_S = 3_600;
  private static final int MAX_PORT = 65_535;

  @Mixin private SettingsOptions options;

  @Option(
      names = "--client",
      paramLabel = "ADDRESS",
      description = "Include a host that runs clients. May be repeated.")
  private List<String> clientHosts = new ArrayList<>();

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait for the other hosts' doctors. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  @Option(names = "--local", description = "Check only the settings and this host. Send nothing.")
  private boolean isLocal;

  @Option(names = "--firewall", description = "Only print this host's inbound rules, for nftables.")
  private boolean isFirewall;

  @Option(
      names = "--console-port",
      paramLabel = "PORT",
      defaultValue = ConsoleServer.DEFAULT_PORT,
      description =
          "The console's port for --firewall, or 0 for no rule. Default: ${DEFAULT-VALUE}.")
  private int consolePort;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean isJson;

  private final Kernel kernel = new Kernel(Path.of("/"));
  private final List<Finding> findings = new ArrayList<>();
  private final Clock clock;

  public DoctorCommand() {
    this(Clock.systemUTC());
  }

  DoctorCommand(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Integer call() throws IOException {
    OptionChecks.requireIn(spec, "--wait", waitSeconds, 1, MAX_WAIT_S);
    OptionChecks.requireIn(spec, "--console-port", consolePort, 0, MAX_PORT);
    if (isFirewall) {
      Setup setup = Setup.of(options.settings());
      List<String> rules =
          Firewall.rules(setup, clients(setup), kernel.ephemeralPorts(), consolePort);
      printLine(isJson ? new Json().put("rules", rules) : String.join("\n", rules));
      return 0;
    }
    try {
      Settings settings = options.read();
      report(SettingsChecks.values(settings));
      if (count(Finding.Level.FAIL) == 0) {
        check(Setup.of(settings.inEffect()));
        return conclude(count(Finding.Level.FAIL) == 0 ? 0 : 1);
      }
    } catch (SettingsException
        | TransportException
        | CommandException
        | NativeAccess.UnavailableException e) {
      report(List.of(Finding.fail(SettingsChecks.CHECK, e.getMessage())));
    }
    return conclude(CommandLine.ExitCode.USAGE);
  }

  private void check(Setup setup) throws IOException {
    report(List.of(SettingsChecks.inEffect(setup)));
    report(SettingsChecks.gateway(setup));
    report(SettingsChecks.placement(setup.hosts()));
    report(new HostChecks(setup, kernel).run());
    report(AccessChecks.run(setup));
    report(Listener.of(setup).stream().map(each -> each.check(setup)).toList());
    NetworkChecks network = new NetworkChecks(setup, clients(setup));
    report(List.of(network.ownPorts(kernel)));
    if (!isLocal && network.hasPeers()) {
      printError("Waiting up to " + waitSeconds + " s for the doctors on the other hosts.");
      report(network.run(Duration.ofSeconds(waitSeconds), clock));
    }
  }

  private List<InetAddress> clients(Setup setup) {
    List<InetAddress> clients = new ArrayList<>();
    for (String host : clientHosts) {
      InetAddress address = Hosts.resolve(host);
      boolean isHost = !address.isMulticastAddress() && !address.isAnyLocalAddress();
      OptionChecks.require(spec, isHost, "--client " + host, "the address of one host");
      clients.add(address);
    }
    return setup.role() == Setup.Role.CLIENT ? List.of(setup.address()) : clients;
  }

  private void report(List<Finding> more) {
    findings.addAll(more);
    if (!isJson) {
      more.forEach(this::printLine);
    }
  }

  private int conclude(int exitCode) {
    if (isJson) {
      List<Json> checks = findings.stream().map(Finding::json).toList();
      printLine(new Json().put("passed", exitCode == 0).put("checks", checks));
    } else {
      printLine(
          Stream.of(Finding.Level.values())
              .map(level -> count(level) + " " + level)
              .collect(Collectors.joining(", ")));
    }
    return exitCode;
  }

  private long count(Finding.Level level) {
    return findings.stream().filter(finding -> finding.level() == level).count();
  }
}
