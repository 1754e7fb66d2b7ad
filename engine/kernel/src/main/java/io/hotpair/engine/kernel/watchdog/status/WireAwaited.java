package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.ProcessIds;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cluster's wire protocol version, and the processes that block its upgrade. Each set of
 * processes is a bit mask of {@link ProcessIds}.
 *
 * @param next the pending version, or the same as {@code version} if no upgrade is pending.
 * @param away the processes that have not reported their supported versions recently.
 * @param older the processes that do not support the pending version.
 */
public record WireAwaited(int version, int next, long away, long older) {
  /**
   * Returns whether an upgrade is pending. That does not make a rollback possible: the nodes raise
   * their rules version without waiting for watchdogs and observers.
   */
  public boolean isPending() {
    return next > version;
  }

  /**
   * Returns whether the upgrade waits for a process. A cluster that is several versions behind
   * rises one at a time, and waits for no process between the steps.
   */
  public boolean isBlocked() {
    return (away | older) != 0;
  }

  /** The processes that the upgrade waits for, each with the reason. */
  public List<String> processes() {
    return speakers(away | older)
        .mapToObj(id -> ProcessIds.name(id) + (has(away, id) ? " (away)" : " (older build)"))
        .toList();
  }

  /** Returns the text of the notice about the pending upgrade. */
  public String text() {
    String without = String.join(",", speakers(away).mapToObj(ProcessIds::word).toList());
    String command = "hotpair wire " + next + " --without " + without;
    return BlockerTexts.format(
            "The upgrade to wire protocol version %d is waiting for %s. The cluster stays at"
                + " version %d. Start the newer build there. An older build may already be unable"
                + " to read the nodes' directories: see docs/upgrade.md before a rollback.",
            next, String.join(", ", processes()), version)
        + (away == 0
            ? ""
            : " If the absent processes are permanently lost, run '" + command + "' on this host.");
  }

  private static IntStream speakers(long set) {
    return IntStream.range(0, ProcessIds.LIMIT).filter(id -> has(set, id));
  }

  public static boolean has(long set, int speaker) {
    return (set >>> speaker & 1) != 0;
  }
}
