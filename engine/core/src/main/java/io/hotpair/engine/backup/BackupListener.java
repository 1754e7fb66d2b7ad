package io.hotpair.engine.backup;

/**
 * Receives the progress and the results of a {@link Backup}. The methods are called on the thread
 * that runs the backup. An exception from a method ends the run and propagates to the run's caller.
 * The backup stays valid.
 */
public interface BackupListener {
  /** Called about once a second during a long run, with the progress of the current task. */
  default void onProgress(CopyProgress progress) {}

  /** Called when a run is complete and fsynced, once for each cluster. */
  default void onCompleted(BackupResult result) {}

  /**
   * Called for a problem that does not end the run at once, such as a gap, a corrupt snapshot on
   * the node, or a failed run that {@link Backup#follow} will repeat. The default implementation
   * prints the message to standard error.
   *
   * @param problem describes the cause and the remedy.
   */
  default void onWarning(BackupException problem) {
    System.err.println("hotpair backup: " + problem.getMessage());
  }
}
