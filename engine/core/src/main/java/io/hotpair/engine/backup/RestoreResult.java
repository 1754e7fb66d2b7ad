package io.hotpair.engine.backup;

import java.nio.file.Path;
import java.util.List;

/**
 * The result of a restore.
 *
 * @param restoreId the id to pass to {@link RestoreContext#restoreId} on the other hosts.
 * @param clusters the clusters for which a node was restored.
 * @param directories all directories that were filled.
 * @param warnings one message for each incomplete backup, of which the restore used an earlier,
 *     complete state, and for each link that needs attention. Show these messages to the operator.
 */
public record RestoreResult(
    String restoreId,
    List<RestoredCluster> clusters,
    List<Path> directories,
    List<String> warnings) {
  /** Copies the lists. */
  public RestoreResult {
    clusters = List.copyOf(clusters);
    directories = List.copyOf(directories);
    warnings = List.copyOf(warnings);
  }
}
