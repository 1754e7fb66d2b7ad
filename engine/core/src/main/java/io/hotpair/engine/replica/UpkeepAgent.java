package io.hotpair.engine.replica;

import io.hotpair.journal.ChronicleJournal;
import org.agrona.concurrent.Agent;

/**
 * What a replica needs every tenth of a second whatever else goes on, a snapshot of minutes
 * included: a look at the disk, the journal's next segment, and an operator's word.
 */
final class UpkeepAgent implements Agent {
  private final ChronicleJournal journal;
  private final DiskWatch disk;
  private final RulesWord word;
  private final FailureLatch failure;

  UpkeepAgent(ChronicleJournal journal, DiskWatch disk, RulesWord word, FailureLatch failure) {
    this.journal = journal;
    this.disk = disk;
    this.word = word;
    this.failure = failure;
  }

  @Override
  public int doWork() {
    failure.check();
    disk.look();
    journal.maintain();
    word.look();
    return 0;
  }

  @Override
  public String roleName() {
    return "hotpair-upkeep";
  }
}
