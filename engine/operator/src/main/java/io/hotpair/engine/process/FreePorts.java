package io.hotpair.engine.process;

import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.engine.internal.host.PortSearch;

/**
 * Finds free ports for temporary clusters, so that several of them can run on one host, even next
 * to a production cluster.
 */
public final class FreePorts {
  private FreePorts() {}

  /**
   * Finds 100 free UDP ports below the ephemeral range, and returns the first. The ports are not
   * reserved, so a concurrent caller may get the same ports.
   */
  public static int findBase() {
    return findBase(1);
  }

  /** Like {@link #findBase()}, but finds 100 ports for each of several clusters. */
  public static int findBase(int pairs) {
    return PortSearch.findBase(pairs)
        .orElseThrow(() ->
            new CommandException(
                "not enough free UDP ports in "
                    + PortRange.ofEnvironment()
                    + ": choose some with --set hotpair.port.base=..."));
  }
}
