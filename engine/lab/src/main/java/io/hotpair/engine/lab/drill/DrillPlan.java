package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.SystemLayout;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a drill.
 *
 * <p>The rate and the count are divided among the clients. Before each kill or fault, the drill
 * waits until the cluster is fully redundant again.
 *
 * @param system the system to test, or empty to test a single cluster
 * @param orders the input file for the first client, or empty to generate operations
 * @param isOrderStrict whether each change of sender waits for all answers
 * @param at the point within each repetition at which the kill is due, as a fraction from 0 to 1
 * @param repeat the number of times to repeat the kill or fault. Each repetition gets an equal
 *     share of the operations.
 * @param directory the working directory. If no directory is given, the drill creates one. That
 *     directory is deleted after a successful drill unless {@code isKept} is true.
 * @param faultKinds the faults to inject instead of a kill, one after another. For a network fault,
 *     the drill creates its own network.
 */
public record DrillPlan(
    Optional<SystemLayout> system,
    ServiceKind service,
    Optional<Path> orders,
    boolean isOrderStrict,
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
    List<Fault> faultKinds,
    long faultForMs,
    WarmUpPlan warmUp) {

  /**
   * How long the load may continue beyond the planned number of operations while a kill is still
   * pending. If the drill kills hosts, each kill gets this much time, because a host has many
   * components to restart. Each kind of fault also gets this much time, on top of its duration and
   * the readmission.
   */
  private static final long GRACE_SECONDS = 60;

  private static final long GRACE_COUNT = 5_000_000;
  private static final long SHORT_READMISSION_MS = 1_000;

  public DrillPlan {
    // The cluster would take independent faults for relapses, and delay each rejoin further.
    if (repeat * faultKinds.size() > 1 && !settings.isGiven(Setting.READMISSION_MAX_MS)) {
      settings = settings.with(Setting.READMISSION_MAX_MS, SHORT_READMISSION_MS);
    }
  }

  /** Returns the longest time for which a removed node must keep up before it may rejoin. */
  Duration readmission() {
    return settings.getDuration(Setting.READMISSION_MAX_MS);
  }

  /**
   * Returns the maximum number of operations. The load exceeds the planned count only while a kill
   * or a fault is still pending.
   */
  long mostCount() {
    int disturbances = kills() + faults();
    int graces = target == KillTarget.HOST ? repeat : Math.max(1, faultKinds.size());
    long faultSeconds = readmission().plusMillis(faultForMs).multipliedBy(faults()).toSeconds();
    long grace = Math.min(rate * (GRACE_SECONDS * graces + faultSeconds), GRACE_COUNT);
    return disturbances == 0 ? count : count + grace;
  }

  /**
   * Returns the input file for all clients except the first. Returns an empty result if those
   * clients generate their operations.
   */
  Optional<Path> othersOrders() {
    return service.flow() == FlowKind.RECORDED ? orders : Optional.empty();
  }

  /** Returns the number of accounts to which orders belong. Accounts are numbered from 1. */
  int accounts() {
    return service == ServiceKind.RISK ? TradingSystem.ACCOUNTS : Subscriptions.OWNERS;
  }

  int kills() {
    return target == KillTarget.NONE ? 0 : repeat * killsInTurn();
  }

  int faults() {
    return repeat * faultKinds.size();
  }

  /** Returns how many processes the drill kills in a row before it lets the cluster recover. */
  int killsInTurn() {
    return switch (target) {
      case SUCCESSION -> TopologySettings.nodesOf(settings).size();
      case WATCHDOG_PRIMARY -> 2;
      default -> 1;
    };
  }

  /**
   * Returns the number of operations that a client must offer before the given kill is due. Kills
   * are numbered from 0.
   *
   * @param clientCount the number of operations that the client sends after the warm-up
   */
  long dueAt(int kill, long clientCount) {
    int repetition = kill / killsInTurn();
    return (long) ((repetition + at) / repeat * clientCount);
  }

  String title() {
    return system.map(layout -> "drill of the system " + layout.name()).orElse("drill");
  }

  /** Prepares an empty directory with the settings files for the drill's processes. */
  Site site(Testbed testbed) throws IOException {
    List<Sender> senders = service.sendersIn(orders);
    if (!senders.isEmpty() && (clients > 1 || faultKinds.stream().anyMatch(Fault::isOfClient))) {
      throw new CommandException(
          "the operations name their senders, so a second client would take their sessions over. Leave out --clients and the faults of a client");
    }
    return system.isPresent()
        ? Site.ofSystem(system.get(), directory, settings, testbed, senders)
        : Site.ofPair(directory, settings, testbed, senders);
  }

  /**
   * Creates the drill's network. The processes use the loopback interface unless the plan asks for
   * network namespaces or has a network fault. In both of those cases, each host gets its own
   * namespace. For a network fault, the drill's process also acts as the switch between the hosts.
   */
  Testbed testbed() {
    List<String> hosts =
        system
            .map(layout -> Testbed.hostsOf(settings, layout.hosts()))
            .orElseGet(() -> Testbed.hostsOf(settings));
    if (faultKinds.stream().anyMatch(Fault::isOfLinks)) {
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
