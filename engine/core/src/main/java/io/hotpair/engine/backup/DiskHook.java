package io.hotpair.engine.backup;

import java.io.IOException;
import java.nio.file.Path;

/** Runs before each change on the disk, so that tests can fail or crash at every one of them. */
@FunctionalInterface
interface DiskHook {
  DiskHook NONE = path -> {};

  void beforeChanging(Path path) throws IOException;
}
