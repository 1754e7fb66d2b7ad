package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.Cores;
import java.util.List;

/**
 * A host as the user has named it.
 *
 * @param name the destination for ssh
 * @param address the address for the measured traffic, or empty for the address that ssh reaches
 */
public record NamedHost(String name, String address, Cores cores) {
  /** The client takes two of a shared host's cores if that host has at least this many. */
  private static final int ROOMY = 4;

  /** Returns one host for each {@link Role}. Of three hosts, the last also runs the client. */
  public static List<NamedHost> forRoles(List<NamedHost> hosts) {
    if (hosts.size() == Role.values().length) {
      return hosts;
    }
    NamedHost last = hosts.get(Role.THIRD.ordinal());
    List<Integer> all = last.cores.numbers();
    int taken = all.size() >= ROOMY ? 2 : 1;
    // The last cores stay with the node, because the user may have isolated them.
    Cores client = new Cores(all.subList(0, taken));
    Cores server = all.size() > taken ? new Cores(all.subList(taken, all.size())) : client;
    return List.of(
        hosts.get(0),
        hosts.get(1),
        new NamedHost(last.name, last.address, server),
        new NamedHost(last.name, last.address, client));
  }
}
