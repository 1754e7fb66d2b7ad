package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.ViewNumbers;

/**
 * A decision that only an operator can make, such as a forced promotion. A decision takes effect at
 * most once (I5). It either names the view version for which it was made, or applies only while the
 * watchdog is blocked. A flag that is left in a start script therefore does nothing at the next
 * start.
 *
 * @param nodeId the id of the affected node, or -1 if the decision is about the register.
 * @param version the version of the view for which the decision was made, or {@link #UNNAMED}.
 */
public record OperatorDecision(Kind kind, int nodeId, long version) {
  /** The value of {@link #version} if the operator did not name a view version. */
  public static final long UNNAMED = -1;

  /** The kinds of decision. */
  public enum Kind {
    /** Make a node the primary and only member, even if committed operations are lost (P9). */
    FORCE,
    /** Accept the directory in which a node is running as that node's original directory (I1). */
    ACCEPT,
    /**
     * Accept a register that has moved. The operator confirms that the watchdog at the previous
     * location is stopped (I8).
     */
    ACCEPT_REGISTER
  }

  /** Returns the decision in the form of a command-line option of {@code hotpair watchdog}. */
  @Override
  public String toString() {
    String what =
        switch (kind) {
          case FORCE -> "--force " + nodeId;
          case ACCEPT -> "--accept " + nodeId;
          case ACCEPT_REGISTER -> "--accept-register";
        };
    return version == UNNAMED
        ? what
        : what + (nodeId < 0 ? " " : "@") + ViewNumbers.format(version);
  }
}
