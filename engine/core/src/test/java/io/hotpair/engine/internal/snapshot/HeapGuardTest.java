package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.SnapshotException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeapGuardTest {
  private static final long MIB = 1 << 20;

  private long used = 10 * MIB;
  private long old;
  private long retained;

  private final Heap heap =
      new Heap() {
        @Override
        public long maxBytes() {
          return 128 * MIB;
        }

        @Override
        public long usedBytes() {
          return used;
        }

        @Override
        public long oldBytes() {
          return old;
        }

        @Override
        public long retainedBytes() {
          return retained;
        }
      };

  private final HeapGuard guard = new HeapGuard(heap, 0);

  @Test
  void shouldRefuseToStartOnceTheStateCannotFitTwice() {
    retained = 60 * MIB;
    assertDoesNotThrow(() -> guard.requireRoom(0));
    retained = 70 * MIB;
    assertFails(SnapshotException.class, () -> guard.requireRoom(0), "heap of 128 MiB", "-Xmx");
  }

  @Test
  void shouldCountWhatAnEmptyInstancePreallocates() {
    assertThrows(SnapshotException.class, () -> new HeapGuard(heap, 65 * MIB).requireRoom(100));
  }

  @Test
  void shouldForgetAConstructorsGarbageAfterACollection() {
    HeapGuard wasteful = new HeapGuard(heap, 100 * MIB);
    retained = 12 * MIB;
    assertDoesNotThrow(() -> wasteful.requireRoom(100));
  }

  @Test
  void shouldCountAllGrowthAsStateBeforeAThirdInstance() {
    old = 70 * MIB;
    assertTrue(guard.hasRoomForThird(0));
    old = 80 * MIB;
    assertFalse(guard.hasRoomForThird(0));
  }

  @Test
  void shouldCountTheSecondInstanceBeforeACollectionHasSeenIt() {
    retained = 50 * MIB;
    guard.requireRoom(10 * MIB);
    assertFalse(guard.hasRoomForThird(10 * MIB));
  }

  @Test
  void shouldSeeGrowthBeforeACollectionOnlyIfTheSnapshotsGrowToo() {
    retained = 20 * MIB;
    guard.requireRoom(MIB);
    old = 100 * MIB;
    assertDoesNotThrow(() -> guard.requireRoom(MIB));
    assertTrue(guard.hasRoomForThird(MIB));
    assertThrows(SnapshotException.class, () -> guard.requireRoom(9 * MIB));
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldNotMistakeTheApplicationsHeapForStateUntilAnAttemptHasFailed(Error full) {
    retained = 90 * MIB;
    assertDoesNotThrow(() -> guard.requireRoom(100_000));
    guard.onFailure(full);
    guard.onDropped();
    assertThrows(SnapshotException.class, () -> guard.requireRoom(100_000));
    retained = 40 * MIB;
    assertDoesNotThrow(() -> guard.requireRoom(100_000));
  }

  @Test
  void shouldIgnoreAMeasurementThatIncludesADroppedInstance() {
    retained = 90 * MIB;
    guard.onFailure(new SnapshotException("the disk is full"));
    guard.onDropped();
    assertDoesNotThrow(() -> guard.requireRoom(0));
  }

  @Test
  void shouldAbandonTheSnapshotOnlyIfTheReserveWasFreedForLackOfMemory() {
    guard.check();
    assertNull(guard.reserve, "a roomy heap needs no reserve");
    used = 70 * MIB;
    guard.check();
    guard.reserve.clear();
    assertDoesNotThrow(guard::check);
    used = 120 * MIB;
    guard.reserve.clear();
    assertThrows(SnapshotException.class, guard::check);
  }
}
