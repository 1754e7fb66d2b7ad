package io.hotpair.engine.internal.snapshot;

import static io.hotpair.engine.internal.snapshot.SnapshotFixture.take;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.zip.CRC32C;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SnapshotFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(value = FlowKind.class, mode = EnumSource.Mode.EXCLUDE, names = "RECORDED")
  void shouldComeToTheSameStateFromASnapshotAsFromTheWholeJournal(FlowKind kind) {
    try (SnapshotFixture node = new SnapshotFixture(directory, kind)) {
      node.append(5000);
      take(node.snapshotter(), 2777);
      ShadowState whole = node.replay(null, 4321);
      SnapshotFile base = node.newest();
      assertEquals(2777, base.sequence());
      ShadowState behind = node.replay(base, 4321);
      assertEquals(whole.state().digest(), behind.state().digest());
      assertEquals(whole.header("test").timestampNs(), behind.header("test").timestampNs());
    }
  }

  @ParameterizedTest
  @EnumSource(value = FlowKind.class, mode = EnumSource.Mode.EXCLUDE, names = "RECORDED")
  void shouldWriteTheSameBytesWhateverWayTheStateWasReached(FlowKind kind) throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, kind)) {
      node.append(5000);
      Snapshotter snapshotter = node.snapshotter();
      for (long sequence = 700; sequence <= 4900; sequence += 700) {
        take(snapshotter, sequence);
      }
      Path last = node.store.list().get(0).path();
      byte[] bytes = Files.readAllBytes(last);
      for (SnapshotStore.Entry entry : node.store.list()) {
        if (entry.sequence() > 700) {
          node.store.delete(entry);
        }
      }
      take(node.snapshotter(), 4900);
      assertArrayEquals(bytes, Files.readAllBytes(last));
      node.store.list().forEach(node.store::delete);
      take(node.snapshotter(), 4900);
      assertArrayEquals(bytes, Files.readAllBytes(last));
    }
  }

  @Test
  @Tag("slow")
  void shouldNameEveryDamageAndUseThePreviousSnapshot() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      node.append(40);
      take(node.snapshotter(), 3);
      take(node.snapshotter(), 12);
      Path newest = node.store.list().get(0).path();
      byte[] whole = Files.readAllBytes(newest);
      for (int i = 0; i < whole.length; i++) {
        for (int bit : new int[] {0, 3, 7}) {
          byte[] flipped = whole.clone();
          flipped[i] ^= (byte) (1 << bit);
          assertPreviousIsUsed(node, newest, flipped, "bit " + bit + " of byte " + i);
        }
        assertPreviousIsUsed(node, newest, Arrays.copyOf(whole, i), "cut to " + i);
      }
      assertPreviousIsUsed(node, newest, Arrays.copyOf(whole, whole.length + 1), "one byte more");
      Files.write(newest, whole);
      assertEquals(12, node.newest().sequence());
    }
  }

  private static void assertPreviousIsUsed(
      SnapshotFixture node, Path newest, byte[] bytes, String what) throws IOException {
    Files.write(newest, bytes);
    List<String> skipped = new ArrayList<>();
    SnapshotFile used =
        node.store.baseOf(
            1,
            node.journal().epochs(),
            "test",
            node.services().get().name(),
            (path, why) -> skipped.add(path + why));
    assertEquals(3, used.sequence(), what);
    assertEquals(1, skipped.size(), what);
    assertTrue(skipped.get(0).contains(newest.toString()), what);
  }

  @Test
  void shouldRefuseANewerFormatByName() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      node.append(20);
      take(node.snapshotter(), 10);
      Path path = node.store.list().get(0).path();
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN);
      int newer = MessageHeaderDecoder.SCHEMA_VERSION + 1;
      bytes.putShort(FrameKind.BODY_OFFSET + 6, (short) newer);
      int length = bytes.getInt(0);
      CRC32C crc = new CRC32C();
      crc.update(bytes.array(), 0, FrameKind.CHECKSUM_OFFSET);
      crc.update(bytes.array(), FrameKind.BODY_OFFSET, length);
      bytes.putInt(FrameKind.CHECKSUM_OFFSET, (int) crc.getValue());
      Files.write(path, bytes.array());
      assertFails(SnapshotException.class, node::newest, path + " has format " + newer);
    }
  }

  @Test
  void shouldRefuseASnapshotOfAnotherServicePairOrHistory() {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      node.append(20);
      take(node.snapshotter(), 10);
      String service = node.services().get().name();
      SnapshotStore store = node.store;
      assertThrows(
          SnapshotException.class,
          () -> store.baseOf(1, node.journal().epochs(), "other", service, (path, why) -> {}));
      assertThrows(
          SnapshotException.class,
          () -> store.baseOf(1, node.journal().epochs(), "test", "other", (path, why) -> {}));
      io.hotpair.journal.record.EpochTable history = new io.hotpair.journal.record.EpochTable();
      history.restore(1, 1);
      history.restore(2, 5);
      history.restoreEnd(20);
      assertNull(store.baseOf(1, history, "test", service, (path, why) -> {}), "replay needs none");
      assertThrows(
          SnapshotException.class,
          () -> store.baseOf(5, history, "test", service, (path, why) -> {}));
    }
  }

  @Test
  void shouldNotStartWhenTheJournalWasPrunedAndNoSnapshotIsLeft() {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      assertNull(node.newest());
      node.append(2500);
      node.journal().prune(2000);
      assertFails(SnapshotException.class, node::newest, "begins at record 2001");
    }
  }

  @Test
  void shouldWriteNoSnapshotWhenTheLiveStateDiffers() {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.ORDERS)) {
      node.append(500);
      node.wrongDigestAt = 300;
      SnapshotDivergenceException e =
          assertThrows(SnapshotDivergenceException.class, () -> take(node.snapshotter(), 400));
      assertEquals(300, e.sequence);
      assertEquals(List.of(), node.store.list());
      node.wrongDigestAt = 0;
      take(node.snapshotter(), 400);
      assertEquals(1, node.store.list().size());
    }
  }

  @Test
  void shouldNotTakeTheDigestOfAnEmptyStateForADifference() {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      assertEquals(0, node.replay(null, 3).state().digest());
      node.wrongDigestAt = 3;
      node.liveDigest = 1; // the value that DigestLog stores
      assertEquals(3, take(node.snapshotter(), 3).sequence());
    }
  }

  @Test
  void shouldKeepTheNewestSnapshotsAndTheJournalAfterTheOldestOfThem() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      node.append(6000);
      long[] held = {Long.MAX_VALUE};
      Retention retention =
          new Retention(
              node.store, node.journal(), 2, () -> held[0], Pacer.none(), SnapshotEvents.NONE);
      Snapshotter snapshotter = node.snapshotter();
      take(snapshotter, 1500);
      retention.run();
      assertEquals(1, node.firstSequence());
      take(snapshotter, 3500);
      retention.run();
      assertEquals(1001, node.firstSequence());
      take(snapshotter, 5500);
      held[0] = 2200;
      retention.run();
      assertEquals(2001, node.firstSequence());
      assertEquals(2, node.store.list().size());
      held[0] = Long.MAX_VALUE;
      retention.run();
      assertEquals(3001, node.firstSequence());
      Path oldest = node.store.list().get(1).path();
      take(snapshotter, 5600);
      Files.write(node.store.list().get(1).path(), new byte[] {1, 2, 3});
      retention.run();
      assertEquals(3001, node.firstSequence(), "not behind a damaged one");
      assertTrue(Files.exists(oldest));
      assertEquals(5600, node.newest().sequence());
    }
  }

  @Test
  void shouldKeepWhatASnapshotAheadOfTheJournalHasNotReplacedYet() throws IOException {
    Path ahead;
    try (SnapshotFixture primary =
        new SnapshotFixture(directory.resolve("primary"), FlowKind.KEY_VALUES)) {
      primary.append(6000);
      take(primary.snapshotter(), 5000);
      ahead = primary.store.list().get(0).path();
      try (SnapshotFixture node =
          new SnapshotFixture(directory.resolve("node"), FlowKind.KEY_VALUES)) {
        node.append(3500);
        take(node.snapshotter(), 1500);
        Files.copy(ahead, node.store.directory().resolve(ahead.getFileName()));
        new Retention(
                node.store,
                node.journal(),
                1,
                () -> Long.MAX_VALUE,
                Pacer.none(),
                SnapshotEvents.NONE)
            .run();
        assertEquals(1001, node.firstSequence());
        assertEquals(1500, node.newest().sequence());
      }
    }
  }

  private static SnapshotManager keeper(
      SnapshotFixture node,
      SnapshotSchedule schedule,
      IntSupplier factor,
      SnapshotEvents events,
      NanoClock clock) {
    return new SnapshotManager(
        node.snapshotter(),
        new Retention(node.store, node.journal(), 9, () -> 1, Pacer.none(), SnapshotEvents.NONE),
        schedule,
        factor,
        events,
        clock);
  }

  @Test
  void shouldTakeSnapshotsWhenTheyAreDueAndWhenTheyAreAskedFor() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      long[] nowNs = {0};
      int[] factor = {1};
      SnapshotSchedule schedule = new SnapshotSchedule(1000, 0, 1_000_000, 0, 100);
      SnapshotManager keeper =
          keeper(node, schedule, () -> factor[0], SnapshotEvents.NONE, () -> nowNs[0]);
      node.append(900);
      keeper.work();
      assertEquals(List.of(), node.store.list());
      node.append(250);
      keeper.work();
      assertEquals(1100, node.store.list().get(0).sequence());
      node.append(200);
      nowNs[0] = 1_000_000;
      factor[0] = 4;
      keeper.work();
      assertEquals(1, node.store.list().size());
      nowNs[0] = 4_000_000;
      keeper.work();
      assertEquals(1300, node.store.list().get(0).sequence());
      node.append(200);
      factor[0] = 0;
      Path request = node.store.directory().resolve(SnapshotManager.REQUEST_NAME);
      Files.createFile(request);
      keeper.work();
      assertEquals(1553, node.store.list().get(0).sequence());
      assertTrue(Files.notExists(request));
    }
  }

  @Test
  void shouldCompareARequestedSnapshotWithAFreshDigest() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      SnapshotSchedule schedule = new SnapshotSchedule(100, 0, 0, 0, 100);
      node.append(120);
      take(node.snapshotter(), 100);
      SnapshotManager keeper = keeper(node, schedule, () -> 1, SnapshotEvents.NONE, () -> 0);
      Path request = Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
      node.digestRequests = from -> 122;
      keeper.work();
      assertTrue(Files.exists(request), "that digest is older than the request");

      node.append(10);
      node.digestRequests = from -> 125;
      node.wrongDigestAt = 125;
      keeper.work();
      String why = Files.readString(request.resolveSibling(SnapshotManager.FAILED_REQUEST_NAME));
      assertTrue(why.contains("record 125"), why);
    }
  }

  @Test
  void shouldRetryARequestedSnapshotBeforeTheNextRegularDigest() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      long[] nowNs = {0};
      SnapshotSchedule schedule = new SnapshotSchedule(0, 0, 0, 0, 100);
      node.append(120);
      take(node.snapshotter(), 100);
      SnapshotManager keeper = keeper(node, schedule, () -> 1, SnapshotEvents.NONE, () -> nowNs[0]);
      Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
      node.wrongDigestAt = 101;
      keeper.work();
      assertEquals(100, node.store.newest().sequence());

      node.wrongDigestAt = 0;
      nowNs[0] = 5_000_000_000L;
      keeper.work();
      assertEquals(123, node.store.newest().sequence());
    }
  }

  @Test
  void shouldTakeASnapshotForAStartThatWouldReplayForLong() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      SnapshotSchedule schedule = new SnapshotSchedule(0, 0, 0, 200, 100);
      SnapshotManager keeper = keeper(node, schedule, () -> 1, SnapshotEvents.NONE, () -> 0);
      node.append(100);
      keeper.work();
      assertEquals(List.of(), node.store.list());
      node.append(100);
      keeper.work();
      assertEquals(200, node.store.list().get(0).sequence());
    }
  }

  @Test
  @Tag("slow")
  void shouldTakeASnapshotOfManyRecordsPieceByPiece() throws IOException {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      List<Long> replayed = new ArrayList<>();
      SnapshotEvents events =
          new SnapshotEvents() {
            @Override
            public void onTaken(Snapshotter.Taken taken) {
              replayed.add(taken.replayed());
            }
          };
      SnapshotManager keeper =
          keeper(node, new SnapshotSchedule(150_000, 0, 0, 0, 100), () -> 1, events, () -> 0);
      node.append(160_000);
      keeper.work();
      Path request = node.store.directory().resolve(SnapshotManager.REQUEST_NAME);
      Files.createFile(request);
      node.append(1_000);
      keeper.work();
      assertEquals(List.of(), replayed);
      keeper.work();
      assertEquals(List.of(160_000L), replayed);
      assertTrue(Files.exists(request), "what was asked for later is not in it");
      assertTrue(keeper.work() > 0);
      assertEquals(List.of(160_000L, 1_003L), replayed);
      assertTrue(Files.notExists(request));
    }
  }

  @Test
  void shouldRestWhileAFollowerHoldsTheJournalBack() {
    try (SnapshotFixture node = new SnapshotFixture(directory, FlowKind.KEY_VALUES)) {
      node.append(3000);
      Snapshotter snapshotter = node.snapshotter();
      take(snapshotter, 2500);
      long[] held = {500};
      SnapshotManager keeper =
          new SnapshotManager(
              snapshotter,
              new Retention(
                  node.store, node.journal(), 1, () -> held[0], Pacer.none(), SnapshotEvents.NONE),
              new SnapshotSchedule(0, 0, 0, 0, 100),
              () -> 1,
              SnapshotEvents.NONE,
              () -> 0);

      assertEquals(0, keeper.work(), "its thread would call again at once, and keep a core");
      assertEquals(1, node.firstSequence());

      held[0] = Long.MAX_VALUE;
      keeper.work();
      assertEquals(2001, node.firstSequence());
    }
  }
}
