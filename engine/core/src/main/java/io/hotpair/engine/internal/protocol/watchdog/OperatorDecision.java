package io.hotpair.engine.internal.protocol.watchdog;

/**
 * What an operator decided, which no rule may decide. It counts once (I5): it names the version of
 * the register for which it was made, or acts only while the register waits for just that; left in
 * a start script it does nothing the second time.
 *
 * @param nodeId whom it is about, -1 for the register.
 * @param version for which it was made, {@link #UNNAMED} for none.
 */
public record OperatorDecision(Kind kind, int nodeId, long version) {
  /** In place of a version that the operator did not name. */
  public static final long UNNAMED = -1;

  /** What there is to decide. */
  public enum Kind {
    /** A node carries on alone, whatever may be lost (P9). */
    FORCE,
    /** The process that waits to be let in as a node has the directory that served (I1). */
    ACCEPT,
    /** The register is in use here from now on, and nowhere else (I8). */
    ACCEPT_REGISTER
  }

  /** In words, as it would be said again. */
  @Override
  public String toString() {
    String what =
        switch (kind) {
          case FORCE -> "--force " + nodeId;
          case ACCEPT -> "--accept " + nodeId;
          case ACCEPT_REGISTER -> "--accept-register";
        };
    return version == UNNAMED ? what : what + (nodeId < 0 ? " " : "@") + version;
  }
}
