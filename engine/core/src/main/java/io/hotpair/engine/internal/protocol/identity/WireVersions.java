package io.hotpair.engine.internal.protocol.identity;

/** The inclusive range of wire protocol versions that a build supports. */
public record WireVersions(int oldest, int newest) {
  /** The value used when a message does not include the versions. */
  public static final WireVersions UNKNOWN = new WireVersions(0, 0);

  /**
   * Returns why a process with this build cannot join the cluster, including the remedy, or null if
   * it can join. A build that is too new is refused, because it could not understand an absent node
   * that returns with the cluster's version. A build that is one version behind is accepted for one
   * more release.
   *
   * @param pairVersion the cluster's wire version, or 0 if the cluster has not started yet
   */
  public String objection(String process, int pairVersion) {
    if (pairVersion == 0 || (oldest <= pairVersion && newest >= pairVersion - 1)) {
      return null;
    }
    String remedy =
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
        + remedy;
  }

  @Override
  public String toString() {
    return (oldest == newest ? "version " : "versions " + oldest + " to ")
        + newest
        + " of the wire protocol";
  }
}
