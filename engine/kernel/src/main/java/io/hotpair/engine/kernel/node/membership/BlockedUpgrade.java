package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.RuleVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes the nodes that block an upgrade of the rules version.
 *
 * @param next the rules version to which this primary would upgrade.
 * @param inForce the rules version that stays in effect until the upgrade.
 * @param away the blocking nodes that are not members, with one bit per node id.
 * @param older the members that run an older build, with one bit per node id.
 */
public record BlockedUpgrade(RuleVersions next, RuleVersions inForce, long away, long older) {
  /** No upgrade is blocked. */
  public static final BlockedUpgrade NOTHING =
      new BlockedUpgrade(RuleVersions.FIRST, RuleVersions.FIRST, 0, 0);

  /** Returns a message for the operator with the blocking nodes and the remedy. */
  public String text() {
    List<String> nodes = new ArrayList<>();
    ids(away).forEach(id -> nodes.add("node " + id + " (missing)"));
    ids(older).forEach(id -> nodes.add("node " + id + " (older build)"));
    return "The upgrade to rules version "
        + next
        + " waits for "
        + String.join(", ", nodes)
        + ". Version "
        + inForce
        + " stays in effect, and a rollback needs a build that supports it."
        + " Start this build on those nodes."
        + (away == 0
            ? ""
            : " If a missing node is permanently lost, run '" + command() + "' on this host.");
  }

  private String command() {
    String without = String.join(",", ids(away).stream().map(String::valueOf).toList());
    return "hotpair rules " + next + " --without " + without;
  }

  private static List<Integer> ids(long nodes) {
    return IntStream.range(0, Long.SIZE).filter(id -> (nodes >>> id & 1) != 0).boxed().toList();
  }
}
