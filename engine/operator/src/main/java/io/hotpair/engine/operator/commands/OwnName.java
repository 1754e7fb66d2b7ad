package io.hotpair.engine.operator.commands;

import io.hotpair.engine.config.ChannelMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.transport.channel.HostEndpoints;
import io.hotpair.transport.channel.LocalAddresses;
import io.hotpair.transport.channel.Topology;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Waits until a server's configured name points to this host. A platform publishes a new pod's or
 * machine's name some seconds after its start, and caches keep the old address for longer.
 *
 * @param candidates the hosts of which one must be this host, or none if no address is needed
 */
record OwnName(List<String> candidates) {
  private static final Pattern NAME_AND_PORT = Pattern.compile("([\\w.-]+):[0-9]+");
  private static final long RETRY_MS = 500;
  private static final int RETRIES_PER_MESSAGE = 120;

  static OwnName ofNode(Settings settings) {
    Topology topology = Host.of(settings).topology();
    int id = settings.getInt(Setting.NODE_ID);
    boolean isNeeded = isUnicast(settings) && topology.followerIds().contains(id);
    return new OwnName(isNeeded ? List.of(topology.host(id)) : List.of());
  }

  static OwnName ofWatchdog(Settings settings) {
    List<String> hosts =
        WatchdogHosts.of(settings).stream().map(InetSocketAddress::getHostString).toList();
    if (hosts.size() > 1 && settings.get(Setting.WATCHDOG_ID).isBlank()) {
      return new OwnName(hosts);
    }
    return new OwnName(
        isUnicast(settings) ? List.of(hosts.get(WatchdogHosts.own(settings))) : List.of());
  }

  /** Waits for the names in settings of the form host:port. The server reports other values. */
  static boolean awaitListeners(
      Settings settings, Lifetime lifetime, Consumer<String> messages, Setting... addresses)
      throws InterruptedException {
    for (Setting address : addresses) {
      Matcher named = NAME_AND_PORT.matcher(settings.get(address));
      if (named.matches() && !new OwnName(List.of(named.group(1))).await(lifetime, messages)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isUnicast(Settings settings) {
    return settings.getEnum(Setting.CHANNEL, ChannelMode.class) == ChannelMode.UNICAST;
  }

  /** Returns false if the process was asked to stop first. A wrong IP address is not waited for. */
  boolean await(Lifetime lifetime, Consumer<String> messages) throws InterruptedException {
    if (candidates.stream().allMatch(HostEndpoints::isLiteral)) {
      return true;
    }
    for (long retry = 0; candidates.stream().noneMatch(LocalAddresses::isOwn); retry++) {
      if (retry % RETRIES_PER_MESSAGE == 0) {
        messages.accept(
            "hotpair: waiting until "
                + String.join(" or ", candidates)
                + " resolves to an address of this host. If this lasts, correct the name or this"
                + " process's id");
      }
      if (lifetime.endsWithin(RETRY_MS)) {
        return false;
      }
    }
    return true;
  }
}
