package io.hotpair.engine.internal.protocol.identity;

/** The versions of the wire that a build speaks, both included. */
public record WireVersions(int oldest, int newest) {
  /** Where a message does not say them. */
  public static final WireVersions UNKNOWN = new WireVersions(0, 0);

  /**
   * Why a process of this build has no part in a pair, and the way out; null if it has. A build
   * that cannot speak the pair's version would not hear a node that was away and comes back with
   * it. One that speaks the version before is understood for one release more. The version of a
   * pair that is yet to begin is 0.
   */
  public String objection(String process, int pairVersion) {
    if (pairVersion == 0 || (oldest <= pairVersion && newest >= pairVersion - 1)) {
      return null;
    }
    String wayOut =
        oldest > pairVersion
            ? "Run a build there that supports version "
                + pairVersion
                + ", and return to this build once the cluster uses version "
                + oldest
                + ". 'hotpair status' on the active watchdog's host shows what that upgrade waits"
                + " for"
            : "Run a build there that supports version " + pairVersion;
    return process
        + " supports "
        + this
        + ", but the cluster uses version "
        + pairVersion
        + ". "
        + wayOut;
  }

  @Override
  public String toString() {
    return (oldest == newest ? "version " : "versions " + oldest + " to ")
        + newest
        + " of the wire protocol";
  }
}
