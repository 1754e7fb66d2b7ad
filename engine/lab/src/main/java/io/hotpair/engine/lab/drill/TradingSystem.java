package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.lab.harness.SystemLayout;
import io.hotpair.engine.process.loading.ServiceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;

/**
 * The drill's built-in system, which has three components: risk, matching and clearing. Clients
 * send orders to the risk component, which forwards them to the matching component. The matching
 * component sends its executions to the other two components.
 */
public final class TradingSystem {
  /** The name that {@code --system} accepts. */
  public static final String NAME = "trading";

  /** The number of accounts. Accounts are numbered from 1. */
  static final int ACCOUNTS = 100;

  private static final List<String> COMPONENTS = List.of("risk", "matching", "clearing");

  private TradingSystem() {}

  /**
   * Returns the system's layout. The layout has one host for each node in the settings. The hosts
   * are named a, b and so on. Each component has a replica on every host. The components' preferred
   * primaries are assigned to the hosts in turn.
   */
  public static SystemLayout layout(Settings settings) {
    List<String> hosts = new ArrayList<>();
    for (int i = 0; i < TopologySettings.nodesOf(settings).size(); i++) {
      hosts.add(Character.toString('a' + i));
    }
    Properties plan = new Properties();
    plan.setProperty("system.name", NAME);
    plan.setProperty(SystemLayout.COMPONENTS, String.join(", ", COMPONENTS));
    plan.setProperty(
        "system.link",
        "risk.orders -> matching, matching.executions -> risk, matching.executions -> clearing");
    plan.setProperty("component.matching.service", "orderbook");
    List<String> replicas = new ArrayList<>(hosts);
    for (String component : COMPONENTS) {
      plan.setProperty("component." + component + ".replicas", String.join(", ", replicas));
      Collections.rotate(replicas, -1);
    }
    boolean isPortGiven = settings.isGiven(Setting.PORT_BASE);
    return new SystemLayout(NAME, hosts, ServiceKind.RISK, settings, isPortGiven, plan);
  }
}
