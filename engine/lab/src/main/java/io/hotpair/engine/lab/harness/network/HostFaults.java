package io.hotpair.engine.lab.harness.network;

import io.hotpair.engine.process.CommandException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Breaks the routes, interfaces and firewalls of a lab's hosts. Unlike the switch's faults, these
 * make system calls fail. A {@code BiPredicate} selects links by their source and destination. Not
 * thread-safe.
 */
public final class HostFaults {
  private static final String TABLE = "table ip drill";

  private final NetworkLab lab;
  private final Deque<Runnable> repairs = new ArrayDeque<>();

  public HostFaults(NetworkLab lab) {
    this.lab = lab;
  }

  /** Returns why {@link #reject} cannot work on a machine that can create a lab, if it cannot. */
  public static Optional<String> whyNoFirewall() {
    try (NetworkLab probe = NetworkLab.create(List.of("one", "other"), 0)) {
      new HostFaults(probe).reject((from, to) -> true, host -> true);
      return Optional.empty();
    } catch (CommandException e) {
      return Optional.of("'reject' needs nftables: " + e.getMessage());
    }
  }

  /** Makes each link's destination unreachable in the routing table of its source. */
  public void unroute(BiPredicate<String, String> isMeant) {
    for (String host : lab.hosts()) {
      for (String address : peersOf(host, to -> isMeant.test(host, to))) {
        lab.runOn(host, "ip", "route", "add", "unreachable", address);
        repairs.push(() -> lab.runOn(host, "ip", "route", "del", "unreachable", address));
      }
    }
  }

  /** Sets a host's interface down, which also deletes its routes. */
  public void takeDown(String host) {
    lab.takeDown(host);
    repairs.push(() -> lab.bringUp(host));
  }

  /** Removes a host's interface. The new one has the same address, but another index (N6). */
  public void removeInterface(String host) {
    lab.removeInterface(host);
    repairs.push(() -> lab.createInterface(host));
  }

  /**
   * Makes each link's destination reject the source's packets with an ICMP error.
   *
   * @param filtersOutput selects the sources whose own firewall fails their sends with EPERM
   *     instead
   */
  public void reject(BiPredicate<String, String> isMeant, Predicate<String> filtersOutput) {
    for (String host : lab.hosts()) {
      List<String> sources = peersOf(host, from -> isMeant.test(from, host));
      List<String> destinations =
          peersOf(host, to -> filtersOutput.test(host) && isMeant.test(host, to));
      // A send to a group must succeed as long as any other host may receive it.
      String groups = destinations.size() == lab.hosts().size() - 1 ? "," + NetworkLab.GROUPS : "";
      String chains =
          chain("input", "saddr", String.join(",", sources), "reject")
              + chain("output", "daddr", String.join(",", destinations) + groups, "drop");
      if (!chains.isEmpty()) {
        lab.runOn(host, "nft", TABLE + " { " + chains + "}");
        repairs.push(() -> lab.runOn(host, "nft", "delete " + TABLE));
      }
    }
  }

  private static String chain(String hook, String field, String addresses, String verdict) {
    // ICMP passes, because it carries the rejections.
    String rule = "ip " + field + " { " + addresses + " } ip protocol { tcp, udp } " + verdict;
    return addresses.isEmpty()
        ? ""
        : "chain " + hook + " { type filter hook " + hook + " priority 0; " + rule + "; }; ";
  }

  private List<String> peersOf(String host, Predicate<String> isMeant) {
    return lab.hosts().stream()
        .filter(peer -> !peer.equals(host) && isMeant.test(peer))
        .map(lab::address)
        .toList();
  }

  /** Undoes all faults. */
  public void repair() {
    while (!repairs.isEmpty()) {
      repairs.pop().run();
    }
  }
}
