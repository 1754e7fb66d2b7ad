package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.RuleVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What keeps newer rules from being in force. Sets of nodes have one bit for each id.
 *
 * @param next rules that this primary can apply.
 * @param inForce rules that are in force meanwhile.
 * @param away nodes that are no members.
 * @param older members that run an older build.
 */
public record RulesAwaited(RuleVersions next, RuleVersions inForce, long away, long older) {
  /** Nothing is waited for. */
  public static final RulesAwaited NOTHING =
      new RulesAwaited(RuleVersions.FIRST, RuleVersions.FIRST, 0, 0);

  /** What is waited for, and what goes on, in one sentence. */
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
        + " stays in effect, so a rollback is still possible. Start this build there."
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
