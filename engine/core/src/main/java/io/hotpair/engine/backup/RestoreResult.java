package io.hotpair.engine.backup;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a restore.
 *
 * @param restoreId the id to pass to {@link RestoreContext#restoreId} on the other hosts.
 * @param clusters the clusters for which a node was restored.
 * @param directories all directories that were filled.
 */
@NullMarked
public record RestoreResult(
    String restoreId, List<RestoredCluster> clusters, List<Path> directories) {
  /** Copies the lists. */
  public RestoreResult {
    clusters = List.copyOf(clusters);
    directories = List.copyOf(directories);
  }
}
