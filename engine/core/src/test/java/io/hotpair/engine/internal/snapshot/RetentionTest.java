package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal's segments end at the records 20, 40 and so on. */
class RetentionTest implements SnapshotEvents {
  @TempDir private Path directory;
  private final List<Path> skipped = new ArrayList<>();
  private PublishingNode node;
  private long heldFrom = Long.MAX_VALUE;

  @BeforeEach
  void open() {
    node = new PublishingNode(directory.resolve("node"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Override
  public void onSkipped(Path path, String why) {
    skipped.add(path);
  }

  private Retention keeping(int count) {
    return new Retention(node.store, node.journal(), count, () -> heldFrom, Pacer.none(), this);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, false", "40, 21, true", "41, 41, true", "60, 41, true", "61, 61, false"})
  void shouldKeepTheRecordsThatAJoiningReplicaNeeds(long held, long first, boolean isRetried) {
    node.snapshot(60);
    heldFrom = held;

    assertEquals(isRetried, keeping(1).run());
    assertEquals(first, node.journal().firstSequence());
  }

  @ParameterizedTest
  @CsvSource({"39, false", "40, true"})
  void shouldDeleteACorruptSnapshotOnlyIfTheJournalContinuesAnother(long other, boolean isDeleted)
      throws IOException {
    node.snapshot(other);
    Path corrupt = node.snapshot(70);
    PublishingNode.corrupt(corrupt);
    node.journal().prune(40);

    assertFalse(keeping(1).run());

    assertEquals(isDeleted ? List.of(other) : List.of(70L, other), node.snapshots());
    assertEquals(41, node.journal().firstSequence());
    assertEquals(List.of(corrupt), skipped);
  }

  @ParameterizedTest
  @CsvSource({"39, false", "40, true"})
  void shouldRejectASnapshotOnlyIfTheJournalContinuesAnOlderOne(long older, boolean isRejected)
      throws IOException {
    node.snapshot(older);
    node.snapshot(70);
    node.journal().prune(40);

    node.store.openProof.keepOpen(1, new OpenProof.Failure(70, 70, 70));
    keeping(2).rejectSuspects();

    assertEquals(isRejected ? List.of(older) : List.of(70L, older), node.snapshots());
    assertEquals(isRejected ? older : 70, node.store.newest().sequence());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepOnlyTheLatestRejectsAndSpareASnapshotAheadOfTheJournal(boolean isStarting)
      throws IOException {
    Path rejected = Files.createDirectory(node.store.directory().resolve("rejected"));
    Files.createFile(rejected.resolve("s10-e1"));
    Files.copy(node.snapshot(70), node.store.path(500, 1));

    node.store.openProof.keepOpen(1, new OpenProof.Failure(70, 70, 70));
    if (isStarting) {
      assertNull(node.store.baseOf(1, node.journal().epochs(), "", "", this::onSkipped));
    } else {
      keeping(2).rejectSuspects();
    }

    assertEquals(List.of(500L), node.snapshots());
    assertEquals(List.of(rejected.resolve("s70-e1")), LocalDisk.INSTANCE.list(rejected));
  }

  @ParameterizedTest
  @CsvSource({"19, false", "20, true"})
  void shouldAskForAProofOnceASegmentCouldBePruned(long sequence, boolean isAsked) {
    node.snapshot(sequence);

    assertEquals(isAsked, keeping(1).snapshotToProve() != null);
  }

  @ParameterizedTest
  @CsvSource({"-1, false", "0, true"})
  void shouldAskForAProofFromTheFirstRulesThatAllowOne(int newer, boolean isAsked) {
    node.close();
    node = new PublishingNode(directory.resolve("old"), 8 + newer);
    node.snapshot(60);

    assertEquals(isAsked, keeping(1).snapshotToProve() != null);
  }
}
