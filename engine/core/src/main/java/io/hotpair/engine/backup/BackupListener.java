package io.hotpair.engine.backup;

import org.jspecify.annotations.NullMarked;

/**
 * Observes a {@link Backup}. The methods are called on the thread that runs it. An exception from
 * one of them ends the run and reaches its caller; the backup stays valid.
 */
@NullMarked
public interface BackupListener {
  /**
   * Called about once a second during a long run.
   *
   * @param progress of the current task.
   */
  default void onProgress(CopyProgress progress) {}

  /**
   * Called when a run is complete and fsynced.
   *
   * @param result for one cluster.
   */
  default void onCompleted(BackupResult result) {}

  /**
   * Called for a problem that does not end the backup, such as a failed run that {@link
   * Backup#follow} will repeat. By default the message goes to standard error.
   *
   * @param problem with its cause and remedy.
   */
  default void onWarning(BackupException problem) {
    System.err.println("hotpair backup: " + problem.getMessage());
  }
}
