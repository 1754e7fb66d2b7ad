package io.hotpair.samples;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.BackupResult;
import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.backup.RestoreResult;
import io.hotpair.engine.config.Settings;
import java.nio.file.Path;
import java.time.Instant;

/** The Java examples of docs/backup.md. */
final class BackupSample {
  private BackupSample() {}

  static BackupResult backUp(Settings node, Path directory) {
    try (Backup backup = Backup.open(new BackupContext().settings(node).to(directory))) {
      return backup.run().get(0);
    }
  }

  static RestoreResult restore(
      Path directory, Instant time, Settings nodeA, Settings nodeB, Settings watchdog) {
    RestoreContext context = new RestoreContext().from(directory).toTime(time);
    return Restore.run(context.node(nodeA).node(nodeB).watchdog(watchdog));
  }
}
