package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.state.LinkMove;
import java.util.HexFormat;
import java.util.StringJoiner;

/**
 * What a move of a stopped link would do (K3, R1).
 *
 * @param id confirms exactly this plan, on the primary that has made it.
 * @param source the link's component and stream.
 * @param reason why the link is stopped.
 * @param shared the last output that the target and the source have in common.
 * @param isProven false if outputs up to {@code shared} may differ, too.
 */
public record LinkPlan(
    long id, String source, String reason, LinkMove move, long shared, boolean isProven) {
  /** Describes the plan for an operator, with the losses first. */
  public String describe() {
    long position = move.formerNumber();
    long after = move.number();
    StringJoiner text = new StringJoiner("\n");
    text.add("The link " + source + " is stopped after output " + position + ": " + reason + ".");
    text.add(
        "Plan: resume after output "
            + after
            + " of the source's cluster "
            + HexFormat.of().toHexDigits(move.clusterId())
            + ".");
    if (after > shared) {
      text.add(
          "SKIPPED: this component will never apply the source's "
              + range(shared + 1, after)
              + ".");
    }
    if (position > shared) {
      text.add(
          "LOST AT THE SOURCE: this component has applied "
              + range(shared + 1, position)
              + " of a history that the source no longer has. The effects stay. The source may"
              + " publish the same effects again under new numbers, which are then applied TWICE.");
    }
    if (after < shared) {
      text.add(
          "REPEATED: this component will apply " + range(after + 1, shared) + " a second time.");
    }
    if (!isProven) {
      text.add(
          "UNVERIFIED: if the source has lost history, its outputs up to "
              + shared
              + " may also differ from those that this component has applied.");
    }
    return text.toString();
  }

  private static String range(long from, long to) {
    return from == to ? "output " + from : "outputs " + from + " to " + to;
  }
}
