package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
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
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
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
  private static final int YIELDS = 100;
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

  @Mixin private SettingsOptions options;

  @Option(
      names = "--new-password",
      paramLabel = "USER",
      description =
          "Only generate and print a password, and append its hash to hotpair.gateway.passwords.")
  private String user;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  private volatile boolean isEnding;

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
    IdleStrategy idle = idleStrategy(settings);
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
      Thread waiter = new Thread(() -> awaitEnd(lifetime), "gateway-lifetime");
      waiter.setDaemon(true);
      waiter.start();
      String status =
          monitor == null
              ? ""
              : ", status at http://" + Addresses.text(monitor.address()) + "/status";
      printLine("the gateway listens on " + Addresses.text(gateway.address()) + status);
      boolean mayBlock = IdleMode.of(settings, Setting.IDLE) == IdleMode.WAIT;
      while (!isEnding) {
        int work = gateway.poll();
        if (work == 0 && mayBlock && gateway.awaitWork()) {
          idle.reset();
        } else {
          idle.idle(work);
        }
      }
      return 0;
    } catch (IOException e) {
      throw new CommandException(e.getMessage(), e);
    }
  }

  /**
   * By default, a thread that does not block yields for about a round trip, because no datagram
   * ends a park.
   */
  private static IdleStrategy idleStrategy(Settings settings) {
    return settings.getEnum(Setting.IDLE, IdlePolicy.class) == IdlePolicy.AUTO
        ? new BackoffIdleStrategy(0, YIELDS, MIN_PARK_NS, MAX_PARK_NS)
        : IdleMode.ofClient(settings).newStrategy();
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

  private void awaitEnd(Lifetime lifetime) {
    try {
      lifetime.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    isEnding = true;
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
