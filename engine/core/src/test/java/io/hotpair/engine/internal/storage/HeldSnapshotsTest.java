package io.hotpair.engine.internal.storage;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.snapshot.BaselineFile;
import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.replica.SummingService;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks for deleted files can be minutes apart, because their thread also copies segments. */
class HeldSnapshotsTest {
  @TempDir private Path directory;
  private SnapshotStore store;
  private HeldSnapshots held;
  private boolean isDeletingAfterRename;

  @BeforeEach
  void holdASnapshot() throws IOException {
    store = new SnapshotStore(disk(), directory);
    store.prepare();
    Files.writeString(baseline(), "5 ab\n");
    write(10);
    held = new HeldSnapshots(store);
    assertFalse(held.rewriteDeleted());
  }

  @AfterEach
  void close() {
    held.close();
  }

  private Disk disk() {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return method.invoke(LocalDisk.INSTANCE, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          } finally {
            if (isDeletingAfterRename && method.getName().equals("rename")) {
              deleteAll();
            }
          }
        };
    return (Disk)
        Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, handler);
  }

  private Path baseline() {
    return store.directory().resolve(BaselineFile.FILE_NAME);
  }

  private SnapshotStore.Entry write(long sequence) {
    EpochTable epochs = new EpochTable();
    epochs.restore(1, 1);
    epochs.restoreEnd(sequence);
    ReplicatedState state = new ReplicatedState(new SummingService(1), AnswerOutput.NONE, 64);
    store.write(
        new SnapshotHeader("test", state.serviceName(), sequence, 1, 0, state.digest(), epochs),
        state,
        Pacer.none());
    return store.list().get(0);
  }

  private void deleteAll() throws IOException {
    DurableFiles.deleteTree(store.directory());
  }

  private List<Long> snapshots() {
    return store.list().stream().map(SnapshotStore.Entry::sequence).toList();
  }

  @Test
  void shouldWriteASnapshotAgainThatNoCheckHasSeen() throws IOException {
    Path newest = write(20).path();
    byte[] content = Files.readAllBytes(newest);
    deleteAll();

    assertTrue(held.rewriteDeleted());

    assertEquals(List.of(20L), snapshots());
    assertArrayEquals(content, Files.readAllBytes(newest));
    assertEquals("5 ab\n", Files.readString(baseline()));
  }

  @Test
  void shouldKeepTheNewestSnapshotIfRetentionRunsAfterItsDeletion() throws IOException {
    SnapshotStore.Entry oldest = store.list().get(0);
    write(20);
    assertFalse(held.rewriteDeleted());
    deleteAll();
    store.delete(oldest);

    assertTrue(held.rewriteDeleted());

    assertEquals(List.of(20L), snapshots());
  }

  @Test
  void shouldKeepTheEarlierSnapshotIfTheNextIsDeletedDuringItsLastFsync() throws IOException {
    isDeletingAfterRename = true;
    assertThrows(SnapshotException.class, () -> write(20));

    assertTrue(held.rewriteDeleted());

    assertEquals(List.of(10L), snapshots());
  }

  @Test
  void shouldNotBringBackASnapshotThatTheNodeHasRemoved() throws IOException {
    store.delete(write(20));
    assertFalse(held.rewriteDeleted());
    deleteAll();

    assertTrue(held.rewriteDeleted());

    assertEquals(List.of(10L), snapshots());
  }

  @Test
  void shouldNotBringBackASnapshotThatTheNodeRemovesDuringTheCopy() throws Exception {
    SnapshotStore.Entry newest = write(20);
    Files.delete(newest.path());
    FutureTask<Boolean> check = new FutureTask<>(held::rewriteDeleted);
    Object storeLock = store;

    synchronized (storeLock) {
      new Thread(check).start();
      await("the copy", () -> TestFiles.list(store.directory()).count() == 3);
      store.delete(newest);
    }

    assertFalse(check.get());
    assertEquals(List.of(10L), snapshots());
    assertEquals(2, TestFiles.list(store.directory()).count());
  }

  @Test
  void shouldHoldOnlyTheCurrentFilesAndNoneOnceClosed() throws IOException {
    Files.delete(write(20).path());

    assertTrue(held.rewriteDeleted());
    assertEquals(List.of(BaselineFile.FILE_NAME, "s20-e1"), OpenFiles.below(directory));

    write(30);
    held.close();
    write(40);
    assertEquals(List.of(), OpenFiles.below(directory));
  }
}
