package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.ViewNumbers;

/**
 * A decision that only an operator can make. It counts once (I5): it either names the view version
 * that it was made for, or applies only while the watchdog is blocked. A flag that is left in a
 * start script therefore does nothing the second time.
 *
 * @param nodeId of the node concerned, or -1 for the register.
 * @param version of the view, or {@link #UNNAMED}.
 */
public record OperatorDecision(Kind kind, int nodeId, long version) {
  /** The version of a decision that names none. */
  public static final long UNNAMED = -1;

  /** The kinds of decision. */
  public enum Kind {
    /** Make a node the primary and only member, whatever is lost (P9). */
    FORCE,
    /** Treat the directory in which a node is running as the one that served (I1). */
    ACCEPT,
    /** Use this register from now on; its previous watchdog is stopped (I8). */
    ACCEPT_REGISTER
  }

  /** The decision as an option of {@code hotpair watchdog}. */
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
