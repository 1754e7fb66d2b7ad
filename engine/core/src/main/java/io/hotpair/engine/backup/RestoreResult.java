package io.hotpair.engine.backup;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a restore has done.
 *
 * @param restoreId pass it to {@link RestoreContext#restoreId} on the other hosts.
 * @param clusters those of which a node was restored.
 * @param directories all that were filled.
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
