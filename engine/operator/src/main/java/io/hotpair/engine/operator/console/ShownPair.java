package io.hotpair.engine.operator.console;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.kernel.model.Site;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cluster that the console displays.
 *
 * @param component the component's name in a system, or an empty string for a standalone cluster
 * @param settings the cluster's client settings
 * @param hostNames the system's host names, indexed by node id; empty for a standalone cluster
 * @param start the console's command-line options, quoted for a shell
 */
public record ShownPair(String component, Settings settings, List<String> hostNames, String start) {
  /** A Content Security Policy can list only these hosts, and no IPv6 address. */
  private static final Pattern GATEWAY = Pattern.compile("[A-Za-z0-9.-]+:([1-9][0-9]{0,4})");

  private static final int MAX_PORT = 0xFFFF;

  /** Replaces every start command in a development cluster. */
  private static final String SUPERVISED =
      "# resume it if it is at a breakpoint or stopped; hotpair dev restarts a killed process";

  /** Returns the clusters that a command's options select. */
  public static List<ShownPair> of(SettingsOptions options) {
    String start = options.toString();
    if (!options.isOfSystem()) {
      return List.of(new ShownPair("", options.settings(), List.of(), start));
    }
    SystemSettings system = options.system();
    return options.chosen(system.components()).stream()
        .map(name -> new ShownPair(name, system.component(name), system.hosts(), start))
        .toList();
  }

  /** Returns a development cluster, whose processes nobody needs to start. */
  public static ShownPair ofDevelopment(Settings settings) {
    return new ShownPair("", settings, List.of(), SUPERVISED);
  }

  String cluster() {
    return settings.get(Setting.CLUSTER);
  }

  /** Returns the hosts of the cluster's nodes, observers and watchdogs. */
  static List<String> hostsOf(Settings settings) {
    List<String> hosts = new ArrayList<>(TopologySettings.nodesOf(settings).values());
    hosts.addAll(TopologySettings.observersOf(settings).values());
    WatchdogHosts.of(settings).forEach(watchdog -> hosts.add(watchdog.getHostString()));
    return hosts;
  }

  List<String> watchdogHosts() {
    return WatchdogHosts.of(settings).stream().map(InetSocketAddress::getHostString).toList();
  }

  /** Returns the URLs of the configured gateways' status servers. No name is resolved. */
  List<String> gateways() {
    return Stream.of(settings.get(Setting.CONSOLE_GATEWAYS).split(",", -1))
        .map(String::strip)
        .filter(address -> !address.isEmpty())
        .map(this::gatewayUrl)
        .toList();
  }

  private String gatewayUrl(String address) {
    Matcher parts = GATEWAY.matcher(address);
    if (!parts.matches() || Integer.parseInt(parts.group(1)) > MAX_PORT) {
      throw settings.refuse(
          Setting.CONSOLE_GATEWAYS,
          "each entry must be an IPv4 address or a host name, and a port, such as 10.0.0.4:9871");
    }
    return "http://" + address;
  }

  /**
   * Describes the cluster for the status page, including a command that starts each process.
   *
   * <p>This console's options specify the directory and id of one process. The start command of
   * that process reuses those options. For every other process, the start command uses the
   * process's systemd unit. If several consoles supply a command for a process, the page shows the
   * command from the console on that process's host.
   *
   * @param seen the names of the processes that have run in the console's directories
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
    Site site = SiteSettings.of(settings).of(id);
    return Map.of(
        "name", name, "host", host, "start", command, "site", site == null ? "" : site.name());
  }

  /**
   * Returns whether this console's command-line options are also valid on every other host. A
   * system file describes all hosts, but a setting that overrides the file may be meant for this
   * host only.
   */
  private boolean fitsAllHosts() {
    return !component.isEmpty() && !start.contains(" --set ");
  }

  private String command(String process, boolean doOptionsFit, String more) {
    if (start.equals(SUPERVISED)) {
      return SUPERVISED;
    }
    return doOptionsFit
        ? "./hotpair " + process + start + more
        : "systemctl start hotpair-" + process;
  }
}
