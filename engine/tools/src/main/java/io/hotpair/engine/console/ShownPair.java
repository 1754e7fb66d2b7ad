package io.hotpair.engine.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A pair that is shown, as its settings have it.
 *
 * @param component of a system; empty for a pair of its own.
 * @param settings of its clients.
 * @param hostNames what a system calls the hosts of its nodes, by node id; empty without one.
 * @param start the options that the console was started with, as an operator types them.
 */
public record ShownPair(String component, Settings settings, List<String> hostNames, String start) {
  String cluster() {
    return settings.get(Setting.CLUSTER);
  }

  /** Where its processes run. */
  List<String> hosts() {
    List<String> hosts = new ArrayList<>(TopologySettings.nodesOf(settings).values());
    hosts.addAll(TopologySettings.observersOf(settings).values());
    hosts.addAll(watchdogHosts());
    return hosts;
  }

  List<String> watchdogHosts() {
    return WatchdogHosts.of(settings).stream().map(InetSocketAddress::getHostString).toList();
  }

  /**
   * The pair, with a start command for each process. The console's options name one process's
   * directory and id, so they are offered only for that process. For the others the command is that
   * of the systemd unit, and the page prefers the command from the console on their host.
   *
   * @param seen names of the processes that have run in the console's directories.
   */
  Map<String, Object> toJson(Set<String> seen) {
    Map<String, Object> nodes = new LinkedHashMap<>();
    TopologySettings.nodesOf(settings)
        .forEach((id, host) -> nodes.put("" + id, node(id, host, seen)));
    // Several watchdogs share one name and one command, but not their options.
    boolean fits = fitsAllHosts() || (seen.contains("watchdog") && watchdogHosts().size() == 1);
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("cluster", cluster());
    object.put("component", component);
    object.put("nodes", nodes);
    object.put("watchdogHost", String.join(" or ", watchdogHosts()));
    object.put("startWatchdog", command("watchdog", fits, ""));
    return object;
  }

  private Map<String, Object> node(int id, String host, Set<String> seen) {
    boolean isOfSystem = id < hostNames.size();
    String name = isOfSystem ? hostNames.get(id) : "node " + id;
    boolean isOwn =
        seen.contains("node-" + id)
            && (isOfSystem || settings.get(Setting.NODE_ID).equals(Integer.toString(id)));
    String command = command("node", fitsAllHosts() || isOwn, isOfSystem ? " --host " + name : "");
    return Map.of("name", name, "host", host, "start", command);
  }

  /** A system's file describes every host, but an override may be meant for this host only. */
  private boolean fitsAllHosts() {
    return !component.isEmpty() && !start.contains(" --set ");
  }

  private String command(String process, boolean doOptionsFit, String more) {
    return doOptionsFit
        ? "./hotpair " + process + start + more
        : "systemctl start hotpair-" + process;
  }
}
