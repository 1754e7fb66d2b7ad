package io.hotpair.engine.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.harness.SystemLayout;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.process.ServiceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;

/**
 * The system that the drill brings: clients send orders to risk, which passes them on to matching;
 * what matching does goes back to risk, and on to clearing.
 */
public final class TradingSystem {
  /** What it is called. */
  public static final String NAME = "trading";

  /** Orders belong to accounts 1 to this. */
  static final int ACCOUNTS = 100;

  private static final List<String> COMPONENTS = List.of("risk", "matching", "clearing");

  private TradingSystem() {}

  /**
   * Its layout, on hosts a, b and so on, of which there are as many as the settings have nodes.
   * Each component has a replica on each host, and another host that is to be its primary.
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
