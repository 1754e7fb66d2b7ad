package io.hotpair.engine.process;

import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.engine.internal.host.PortSearch;

/**
 * Finds ports for processes that are started for a while, so that several groups may run on one
 * host, beside a pair that serves.
 */
public final class FreePorts {
  private FreePorts() {}

  /**
   * Finds a hundred UDP ports that nobody has, below those that the system gives out by itself, and
   * returns the first. They are not held: whoever starts at the same moment may find the same.
   */
  public static int findBase() {
    return findBase(1);
  }

  /** The same for several pairs, each of which takes a hundred. */
  public static int findBase(int pairs) {
    return PortSearch.findBase(pairs)
        .orElseThrow(
            () ->
                new CommandException(
                    "not enough free UDP ports in "
                        + PortRange.ofEnvironment()
                        + ": choose some with --set hotpair.port.base=..."));
  }
}
