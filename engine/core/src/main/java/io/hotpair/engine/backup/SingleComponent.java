package io.hotpair.engine.backup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.journal.manifest.BackupManifests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A component that is restored while the rest of its system keeps its state. */
record SingleComponent(SystemSettings system, String name) {
  String clusterName() {
    return system.component(name).get(Setting.CLUSTER);
  }

  /** Finds the restore point in a system's backup, or in the component's own directory of one. */
  RestorePoint choosePoint(RestoreContext context, Path backup, Consumer<String> onWarning)
      throws IOException {
    Path own = BackupManifests.isBackup(backup.resolve(name)) ? backup.resolve(name) : backup;
    if (!BackupManifests.isBackup(own)) {
      throw BackupException.refusal(
          "Neither %s nor %s is a backup. Nothing was written. Name a backup that has the component"
              + " '%s'.",
          backup, backup.resolve(name), name);
    }
    RestorePoint point = PointChoice.choose(context, own, clusterName(), onWarning);
    system.linksFrom(name).stream().map(LinkWarnings::fromRestored).forEach(onWarning);
    system.linksTo(name).stream().map(LinkWarnings::intoRestored).forEach(onWarning);
    // The positions of the links' targets are unknown here, so they may need any output.
    return system.linksFrom(name).isEmpty() ? point : point.needingOutput(1);
  }
}
