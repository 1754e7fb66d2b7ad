package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.internal.storage.OutputLimits;
import io.hotpair.engine.internal.storage.StoragePlan;
import io.hotpair.engine.internal.storage.StoragePort;
import io.hotpair.engine.internal.storage.StorageRepair;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the damaged directory of a node whose snapshot was taken after output 80. */
class DamagedStorageTest {
  private static final long TARGET = 80;

  @TempDir private Path directory;
  private final List<String> events = new ArrayList<>();
  private Path outputs;
  private Path snapshot;
  private SegmentedJournal log;
  private boolean isPeerServing;
  private JournalException journalFailure;
  private SegmentedJournal stubbedLog;

  private void createNode(long prunedTo, long lastOutput) {
    try (PublishingNode node = new PublishingNode(directory)) {
      snapshot = node.snapshot(TARGET + PublishingNode.PREAMBLE);
      node.journal().prune(prunedTo);
    }
    outputs = directory.resolve("outputs");
    try (SegmentedJournal created = PublishingNode.openLog(outputs)) {
      PublishingNode.fill(created, lastOutput);
    }
  }

  private StorageRepair repair() {
    SnapshotSchedule never = new SnapshotSchedule(0, 0, 0, 0, 1);
    StoragePlan plan =
        new StoragePlan(
            directory,
            PublishingNode.CLUSTER,
            PublishingNode.WINDOW,
            new SnapshotSettings(never, 1, 100, 2, RetentionPolicy.DELETE, null, 0, 0, 0, true),
            new OutputLimits(1 << 30, 1 << 30, false),
            () -> PublishingNode.Publisher.NAME,
            new CheckedServiceFactory(PublishingNode.Publisher::new),
            new AdapterLog((event, values) -> events.add(event), new Notices()),
            Capacities.PRODUCTION);
    return new StorageRepair(plan, Silent.except(StoragePort.class, this::onPortCall));
  }

  private Object onPortCall(String method, Object... arguments) {
    return switch (method) {
      case "disk" -> LocalDisk.INSTANCE;
      case "heap" -> JvmHeap.INSTANCE;
      case "clock" -> (NanoClock) () -> 0;
      case "pacer" -> Pacer.none();
      case "openJournal" -> openJournal();
      case "openOutputLog" -> openLog((Path) arguments[0]);
      case "setAside" -> SetAside.order((Path) arguments[0], List.of());
      case "setAsideIfPeerServes" ->
          SetAside.orderIf(
              directory,
              PublishingNode.CLUSTER,
              0,
              ((List<?>) arguments[0]).stream().map(String.class::cast).toList(),
              () -> isPeerServing);
      default -> throw new AssertionError(method);
    };
  }

  private SegmentedJournal openJournal() {
    if (journalFailure != null) {
      throw journalFailure;
    }
    return PublishingNode.openLog(directory);
  }

  private SegmentedJournal openLog(Path path) {
    log = stubbedLog != null ? stubbedLog : PublishingNode.openLog(path);
    return log;
  }

  @Test
  void shouldReportCorruptionThatAReaderOfTheOutputLogHasFound() {
    createNode(60, TARGET);
    JournalException found = JournalException.ofCorruption("output 7 is corrupt", null);
    stubbedLog =
        Silent.except(
            SegmentedJournal.class,
            (method, arguments) ->
                switch (method) {
                  case "lastSequence" -> TARGET;
                  case "corruption" -> found;
                  default -> null;
                });

    try (NodeStorage files = repair().open()) {
      assertSame(found, files.corruption());
    }
  }

  @Test
  void shouldFindNoDamageIfTheLogEndsAtTheSnapshot() {
    createNode(60, TARGET);

    try (NodeStorage files = repair().open()) {
      assertNull(files.corruption());
      assertEquals(List.of(), events);
    }
  }

  @Test
  void shouldRecreateAMissingOutputFromTheJournal() {
    createNode(0, TARGET - 1);

    try (NodeStorage files = repair().open()) {
      assertNull(files.corruption());
      assertEquals(TARGET, log.lastSequence());
    }
  }

  @Test
  void shouldKeepTheEarlierOutputsAndAskForARepairIfTheJournalCannotCloseTheGap()
      throws IOException {
    createNode(60, 30);

    try (NodeStorage files = repair().open()) {
      assertContains(
          files.corruption().getMessage(), "ends at output 30", "are kept in " + outputs);
      assertEquals(0, log.lastSequence());
    }
    Path kept = LocalDisk.INSTANCE.list(outputs.resolve(SetAside.DIRECTORY_NAME)).get(0);
    try (SegmentedJournal earlier = PublishingNode.openLog(kept)) {
      assertEquals(30, earlier.lastSequence());
    }
  }

  @Test
  void shouldSetCorruptFilesAsideOnlyWhileAPeerServes() throws IOException {
    createNode(60, TARGET);
    PublishingNode.corrupt(snapshot);

    assertFails(JournalException.class, repair()::open, "STORAGE_CORRUPT");
    assertTrue(Files.exists(snapshot));

    isPeerServing = true;
    try (NodeStorage files = repair().open()) {
      assertEquals(0, files.journal().lastSequence());
      assertFalse(Files.exists(outputs));
      assertTrue(events.contains("repairing"), events::toString);
    }
  }

  @Test
  void shouldNotTakeAnIoErrorForCorruption() {
    createNode(60, TARGET);
    isPeerServing = true;
    journalFailure = new JournalException("too many open files");

    assertSame(journalFailure, assertThrows(JournalException.class, repair()::open));

    journalFailure = null;
    try (NodeStorage files = repair().open()) {
      assertEquals(61, files.journal().firstSequence());
    }
  }

  @Test
  void shouldRefuseOneLaunchAfterFatalCorruptionIfNoPeerServes() {
    createNode(60, TARGET);
    repair().onFailure(JournalException.ofCorruption("record 90 is corrupt", null));

    assertFails(JournalException.class, repair()::open, "Cause: record 90 is corrupt");

    try (NodeStorage files = repair().open()) {
      assertEquals(61, files.journal().firstSequence());
    }
  }
}
