package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.channel.TopologyBuilder;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the cluster's hosts and channels from the settings. */
public final class TopologySettings {
  /**
   * The default MTU if all hosts are loopback addresses. It is half of the loopback interface's
   * MTU.
   */
  private static final int LOOPBACK_MTU = 32 << 10;

  private TopologySettings() {}

  /**
   * Builds the topology from the settings.
   *
   * @throws SettingsException if a setting is invalid
   */
  static Topology topologyOf(Settings settings, int ownWatchdog) {
    Topology.Mode mode = settings.getEnum(Setting.CHANNEL, Topology.Mode.class);
    TopologyBuilder builder =
        Topology.builder(mode)
            .interfaceAddress(settings.get(Setting.INTERFACE))
            .group(settings.get(Setting.MULTICAST_GROUP))
            .portBase(settings.getInt(Setting.PORT_BASE))
            .mtuLength(mtuOf(settings))
            .transferWindow(settings.getInt(Setting.TRANSFER_WINDOW_BYTES))
            .signed(hasKeys(settings))
            .longestOperation(settings.getInt(Setting.OPERATION_MAX_LENGTH))
            .watchdogs(WatchdogHosts.of(settings), ownWatchdog);
    SiteSettings.of(settings).all().stream()
        .findFirst()
        .ifPresent(site -> builder.firstSite(site.nodes()));
    Setting asked = Setting.NODES;
    try {
      nodesOf(settings).forEach(builder::node);
      asked = Setting.OBSERVERS;
      observersOf(settings).forEach(builder::observer);
      asked = Setting.MULTICAST_REPLICATION_GROUP;
      builder.replicationGroup(settings.get(asked));
      asked = mode == Topology.Mode.MULTICAST ? Setting.MULTICAST_GROUP : Setting.NODES;
      return builder.build();
    } catch (TransportException e) {
      SettingsException refusal = settings.refuse(asked, e.getMessage());
      throw e.getCause() instanceof UnknownHostException ? refusal.retryable() : refusal;
    }
  }

  /** Returns whether datagrams are signed. */
  static boolean hasKeys(Settings settings) {
    return !settings.get(Setting.KEY_FILE).isEmpty();
  }

  /** Returns the MTU, whose default depends on the hosts. */
  public static int mtuOf(Settings settings) {
    if (!settings.isGiven(Setting.MTU) && isOnLoopback(settings)) {
      return LOOPBACK_MTU;
    }
    return settings.getInt(Setting.MTU);
  }

  /**
   * Returns whether all hosts are loopback addresses. Host names do not count, because a name may
   * later resolve to another host.
   */
  private static boolean isOnLoopback(Settings settings) {
    List<String> hosts = new ArrayList<>(nodesOf(settings).values());
    hosts.addAll(observersOf(settings).values());
    WatchdogHosts.of(settings).forEach(watchdog -> hosts.add(watchdog.getHostString()));
    hosts.add(settings.get(Setting.INTERFACE));
    return hosts.stream().allMatch(host -> host.matches("127\\.[0-9./]+"));
  }

  /** Returns the nodes' hosts by node id, in ascending order. */
  public static Map<Integer, String> nodesOf(Settings settings) {
    return hostsOf(settings, Setting.NODES);
  }

  /** Returns the observers' hosts by node id, or an empty map if there are no observers. */
  public static Map<Integer, String> observersOf(Settings settings) {
    return settings.get(Setting.OBSERVERS).isBlank()
        ? Map.of()
        : hostsOf(settings, Setting.OBSERVERS);
  }

  private static Map<Integer, String> hostsOf(Settings settings, Setting setting) {
    Map<Integer, String> nodes = new TreeMap<>();
    for (String part : settings.get(setting).split(",")) {
      String[] pair = part.strip().split("=", 2);
      boolean isUsable = pair.length == 2 && pair[0].matches("[0-9]{1,2}") && !pair[1].isBlank();
      if (!isUsable || nodes.put(Integer.parseInt(pair[0]), pair[1].strip()) != null) {
        throw settings.refuse(
            setting, "must be like 0=10.0.0.1,1=10.0.0.2, each id once; see '" + part + "'");
      }
    }
    return nodes;
  }
}
