package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.engine.operator.console.GatewayMonitor;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.gateway.Addresses;
import io.hotpair.gateway.GatewayPasswords;
import io.hotpair.gateway.SoupGateway;
import io.hotpair.gateway.access.Hangup;
import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a SoupBinTCP gateway. */
@Command(
    name = "gateway",
    description = {
      "Runs a SoupBinTCP gateway, through which clients in any language submit operations and"
          + " subscribe to outputs. It needs a client's settings, and hotpair.gateway.users.",
      "The gateway stores nothing. It applies changed users, passwords, certificates and rate"
          + " limits while it runs, and at once on SIGHUP. The exit code is 0 after SIGTERM or"
          + " SIGINT."
    })
public final class GatewayCommand extends Subcommand {
  @Mixin private SettingsOptions options;

  @Option(
      names = "--new-password",
      paramLabel = "USER",
      description =
          "Only generate and print a password, and append its hash to hotpair.gateway.passwords.")
  private String user;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  @Override
  protected boolean isServer() {
    return user == null;
  }

  @Override
  public Integer call() throws InterruptedException {
    Settings settings = options.settings();
    if (user != null) {
      printLine(newPassword(settings));
      return 0;
    }
    Hangup.handle(() -> {});
    Lifetime lifetime = new Lifetime(isTied);
    PollingLoop loop = new PollingLoop(settings, lifetime);
    if (!OwnName.awaitListeners(
        settings,
        lifetime,
        this::printError,
        Setting.GATEWAY_LISTEN,
        Setting.GATEWAY_STATUS_LISTEN)) {
      return 0;
    }
    try (SoupGateway gateway = launch(settings);
        ConsoleServer monitor = GatewayMonitor.start(settings, gateway)) {
      Hangup.handle(gateway::reload);
      String status =
          monitor == null
              ? ""
              : ", status at http://" + Addresses.text(monitor.address()) + "/status";
      printLine("the gateway listens on " + Addresses.text(gateway.address()) + status);
      loop.run(gateway::poll, gateway::awaitWork);
      return 0;
    } catch (IOException e) {
      throw new CommandException(e.getMessage(), e);
    }
  }

  private SoupGateway launch(Settings settings) {
    try {
      return SoupGateway.launch(
          options.given(), options::read, line -> printError(Instant.now() + " " + line));
    } catch (IOException e) {
      throw new CommandException(
          "the gateway cannot listen on "
              + settings.get(Setting.GATEWAY_LISTEN)
              + ": "
              + e.getMessage()
              + ". Set hotpair.gateway.listen to an address of this host and a free port",
          e);
    }
  }

  private String newPassword(Settings settings) {
    try {
      return GatewayPasswords.add(settings, user);
    } catch (IOException e) {
      throw new CommandException(
          "hotpair.gateway.passwords cannot be written ("
              + e
              + "). Create its directory, and run this command as the file's owner",
          e);
    }
  }
}
