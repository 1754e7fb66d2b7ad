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
    int taken = last.cores.count() >= ROOMY ? 2 : 1;
    Cores client = last.cores.haveRoomFor(taken) ? last.cores.busy(taken) : last.cores;
    return List.of(
        hosts.get(0),
        hosts.get(1),
        new NamedHost(last.name, last.address, last.cores.rest(taken)),
        new NamedHost(last.name, last.address, client));
  }
}
