package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.SkipTable;
import java.nio.file.Path;

/** Writes the files of a release with rules version 6. */
public final class EarlierRelease {
  private EarlierRelease() {}

  /** Replaces a stopped node's skip table with a snapshot of the given record. */
  public static void storeSkipsAsSnapshot(
      Journal journal, Path directory, ReplicatedService service, long sequence) {
    ShadowState shadow = new ShadowState(service, 4096, Capacities.PRODUCTION);
    shadow.replay(journal, sequence);
    shadow.state().onRules(new RuleVersions(6, service.rulesVersion()));
    new SnapshotStore(directory).write(shadow.header("hotpair"), shadow.state(), Pacer.none());
    journal.storeSkips(SkipTable.NONE);
  }
}
