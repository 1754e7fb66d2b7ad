package io.hotpair.engine.backup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A system with one link. The source starts with 3 records, and each later operation publishes an
 * output. The target starts with 5 records.
 */
abstract class LinkedBackups {
  static final String LINK = "source." + FakeNode.STREAM;
  static final String RESUME =
      "'hotpair resume source.sums --system FILE --component target --host HOST'";
  static final long SOURCE_ID = Lineage.clusterId(7, 1);

  @TempDir Path temp;
  FakeNode source;
  FakeNode target;
  Path backup;

  /** How long the source's backup lasts beyond its last record. */
  Duration sourceIdle = Duration.ZERO;

  /** The system's settings, with the directories to restore into. */
  SystemSettings restored;

  @BeforeEach
  void start() throws IOException {
    String text =
        """
        system.name = line
        system.hosts = a=127.0.0.1, b=127.0.0.1, c=127.0.0.1
        system.components = source, target
        component.source.service = kv
        component.source.replicas = a, b
        component.target.service = kv
        component.target.replicas = b, c
        system.link = source.sums -> target
        """;
    SystemSettings system = SystemSettings.load(Files.writeString(temp.resolve("system"), text));
    SystemSettings original = system.with(Setting.DIR, temp.resolve("original"));
    // With this limit, a restore writes only the outputs that something needs.
    restored = system.with(Setting.DIR, temp.resolve("restored")).with(Setting.OUTPUT_LOG_BYTES, 1);
    backup = temp.resolve("backup");
    source = new FakeNode(original.replica("source", "b"), SOURCE_ID);
    target = new FakeNode(original.replica("target", "b"), Lineage.clusterId(8, 1));
    target.open(LinkSession.idOf(LINK), LINK);
    target.bindLink(LINK, SOURCE_ID);
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(source, target);
  }

  void deliver(long first, long last, long epoch) {
    for (long number = first; number <= last; number++) {
      target.receive(LINK, number, epoch);
    }
  }

  void backUpSource() {
    BackupContext context = source.backupContext(backup.resolve("source"));
    context.positions = source.currentAfter(sourceIdle);
    FakeNode.run(context);
  }

  void backUpBoth() {
    backUpSource();
    target.backUp(backup.resolve("target"));
  }

  long firstRestoredOutput() {
    try (JournalScan scan = JournalScan.open(temp.resolve("restored/b/source/outputs"))) {
      return scan.next() ? scan.sequence() : 0;
    }
  }
}
