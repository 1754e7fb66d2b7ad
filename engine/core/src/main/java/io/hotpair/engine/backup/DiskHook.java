package io.hotpair.engine.backup;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A hook that runs before each change to the disk, so that tests can inject a failure or a crash at
 * any step.
 */
@FunctionalInterface
interface DiskHook {
  DiskHook NONE = path -> {};

  void beforeChanging(Path path) throws IOException;
}
