package io.hotpair.engine.drill;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.harness.Site;
import io.hotpair.engine.harness.SystemLayout;
import io.hotpair.engine.harness.Testbed;
import io.hotpair.engine.harness.lab.NetworkLab;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.ServiceKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a drill does, to a system or, without one, to a pair. Clients share the rate and the count,
 * and the first one plays the file of orders, or without one the generator's. Kills, or else
 * faults, are done as often as it repeats, each once all is whole again. The run has a part for
 * each, and {@code at} is the fraction of that part at which a kill is due. A fault of links takes
 * a network of the drill's own. Without a directory there is a fresh one, which goes after a
 * success unless it is kept.
 */
public record DrillPlan(
    Optional<SystemLayout> system,
    ServiceKind service,
    Optional<Path> orders,
    long seed,
    long rate,
    long count,
    KillTarget target,
    double at,
    long restartAfterMs,
    int repeat,
    Optional<Path> directory,
    boolean isKept,
    Optional<Path> json,
    Optional<Path> html,
    Optional<Path> history,
    Settings settings,
    boolean isNamespaced,
    int clients,
    Optional<Fault> fault,
    long faultForMs) {

  /**
   * How long the flow may go on after the count because a kill is still due; so long after each
   * kill of a host, on which much has to start again.
   */
  private static final long GRACE_SECONDS = 60;

  private static final long GRACE_COUNT = 5_000_000;

  /** How many operations at most: more than the count only while a kill is still due. */
  long mostCount() {
    int disturbances = kills() + faults();
    int graces = target == KillTarget.HOST ? repeat : 1;
    long grace = Math.min(rate * GRACE_SECONDS * graces, GRACE_COUNT);
    return disturbances == 0 ? count : count + grace;
  }

  /** What clients beside the first one play: a generator's operations, if there is one. */
  Optional<Path> othersOrders() {
    return service.flow() == FlowKind.RECORDED ? orders : Optional.empty();
  }

  /** Orders belong to accounts 1 to this. */
  int accounts() {
    return service == ServiceKind.RISK ? TradingSystem.ACCOUNTS : Listeners.OWNERS;
  }

  int kills() {
    return target == KillTarget.NONE ? 0 : repeat * killsInTurn();
  }

  int faults() {
    return fault.isPresent() ? repeat : 0;
  }

  /** How many kills follow each other before the pair is whole again. */
  int killsInTurn() {
    return switch (target) {
      case SUCCESSION -> TopologySettings.nodesOf(settings).size();
      case WATCHDOG_PRIMARY -> 2;
      default -> 1;
    };
  }

  /** How many operations must have been offered before a kill, counted from 0, is due. */
  long dueAt(int kill) {
    return (long) ((kill / killsInTurn() + at) / repeat * count);
  }

  /** What it is, for people. */
  String title() {
    return system.map(layout -> "drill of the system " + layout.name()).orElse("drill");
  }

  /** Where it lives, with nothing in it. */
  Site site(Testbed testbed) throws IOException {
    return system.isPresent()
        ? Site.ofSystem(system.get(), directory, settings, testbed)
        : Site.ofPair(directory, settings, testbed);
  }

  /** With namespaces, a host each, on a switch that the drill itself is if links are disturbed. */
  Testbed testbed() {
    List<String> hosts =
        system
            .map(layout -> Testbed.hostsOf(settings, layout.hosts()))
            .orElseGet(() -> Testbed.hostsOf(settings));
    if (fault.filter(Fault::isOfLinks).isPresent()) {
      return Testbed.in(NetworkLab.create(hosts, seed));
    }
    try {
      return isNamespaced ? Testbed.in(NetworkLab.bridged(hosts)) : Testbed.LOOPBACK;
    } catch (CommandException e) {
      throw new CommandException(
          "--netns needs root and the command ip of iproute2: " + e.getMessage(), e);
    }
  }
}
