package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.engine.operator.console.FeedMonitor;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.gateway.Addresses;
import io.hotpair.gateway.mold.MoldFeed;
import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Publishes a stream as MoldUDP64. */
@Command(
    name = "feed",
    description = {
      "Publishes a public stream as MoldUDP64, and answers re-requests. It needs a client's"
          + " settings, hotpair.feed.stream and hotpair.feed.destination.",
      "The feed stores nothing. The exit code is 0 after SIGTERM or SIGINT."
    })
public final class FeedCommand extends Subcommand {
  @Mixin private SettingsOptions options;

  @Override
  protected boolean isServer() {
    return true;
  }

  @Override
  public Integer call() throws InterruptedException {
    Settings settings = options.settings();
    Lifetime lifetime = new Lifetime(false);
    PollingLoop loop = new PollingLoop(settings, lifetime);
    if (!OwnName.awaitListeners(
        settings,
        lifetime,
        this::printError,
        Setting.FEED_REQUEST_LISTEN,
        Setting.FEED_STATUS_LISTEN)) {
      return 0;
    }
    try (MoldFeed feed = MoldFeed.launch(settings, line -> printError(Instant.now() + " " + line));
        ConsoleServer monitor = FeedMonitor.start(settings, feed)) {
      printLine(
          ("the feed goes to " + settings.get(Setting.FEED_DESTINATION))
              + (" through " + settings.get(Setting.FEED_INTERFACE))
              + (", re-requests to " + Addresses.text(feed.requestAddress()))
              + (monitor == null
                  ? ""
                  : ", status at http://" + Addresses.text(monitor.address()) + "/status"));
      loop.run(feed::poll, feed::awaitWork);
      return 0;
    } catch (IOException e) {
      throw new CommandException(e.getMessage(), e);
    }
  }
}
