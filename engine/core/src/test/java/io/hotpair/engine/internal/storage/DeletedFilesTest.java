package io.hotpair.engine.internal.storage;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.journal.JournalException;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedFilesTest {
  private StoredNode host;
  private NodeDirectory membership;
  private StoredViewFile view;
  private DeletedFiles deleted;
  private int attempts;

  @BeforeEach
  void launch(@TempDir Path root) throws IOException {
    host = new StoredNode(root);
    host.launch("a", 1);
    host.lead();
    assertEquals(host.add(StoredNode.SNAPSHOT_RECORDS), host.runSnapshots());
    membership = new NodeDirectory(host.directory, host.storage.journal());
    view = StoredViewFile.open(host.directory);
    deleted = new DeletedFiles(host.files, membership, view);
    deleted.doWork();
    assertEquals(List.of(), host.noticeCodes());
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(deleted::finish, view, host);
  }

  private void delete(String name) {
    assertDoesNotThrow(() -> TestFiles.delete(host.directory.resolve(name)));
  }

  private boolean exists(String name) {
    return Files.exists(host.directory.resolve(name));
  }

  private void before(String journalMethod, Runnable action) {
    host.onJournalCall =
        (method, arguments) -> {
          if (method.equals(journalMethod)) {
            action.run();
          }
          return null;
        };
  }

  private void failFirst(int count, String journalMethod) {
    before(
        journalMethod,
        () -> {
          if (++attempts <= count) {
            throw new JournalException("failure " + attempts);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"outputs", "snapshots", "VIEW", "MEMBERSHIP"})
  void shouldReportARewriteOnlyOnceTheDeletionHasEnded(String name) {
    before("rewriteDeleted", () -> delete(name));
    deleted.doWork();
    assertTrue(exists(name));
    assertEquals(List.of(), host.noticeCodes());

    before("rewriteDeleted", () -> {});
    delete(name);
    deleted.doWork();
    assertEquals(List.of(NoticeCode.FILES_DELETED), host.noticeCodes());
  }

  @Test
  void shouldSaveADeletedDirectoryAtShutdownEvenIfAnAttemptFails() throws IOException {
    long snapshot = host.files.snapshots().newest();
    long last = host.add(1);
    delete("");
    failFirst(1, "rewriteDeletedFinally");

    deleted.finish();

    assertEquals(2, attempts);
    assertTrue(host.noticeCodes().contains(NoticeCode.FILES_DELETED));
    assertEquals(
        Files.getAttribute(host.storage.journal().lockFile(), "unix:ino"), membership.lockInode());
    assertEquals(List.of(), OpenFiles.below(host.directory.resolve("snapshots")));
    host.launch("a", 1);
    assertEquals(snapshot, host.node.applied());
    assertEquals(last, host.files.journal().lastSequence());
    assertEquals(StoredNode.SNAPSHOT_RECORDS + 1, host.files.outputLog().lastSequence());
  }

  @Test
  void shouldWarnIfNoAttemptAtShutdownSucceeds() {
    failFirst(Integer.MAX_VALUE, "rewriteDeletedFinally");

    deleted.finish();

    assertEquals(List.of(NoticeCode.FILES_MISSING), host.noticeCodes());
  }

  @Test
  void shouldRetryAndWithholdTheViewAndTheMembershipWhileTheJournalFails() {
    List<String> names = List.of("outputs", "snapshots", "VIEW", "MEMBERSHIP");
    names.forEach(this::delete);
    failFirst(2, "rewriteDeleted");

    for (int i = 0; i < 3; i++) {
      deleted.doWork();
    }

    assertEquals(2, attempts, "only the first retry is immediate");
    assertEquals(List.of("outputs", "snapshots"), names.stream().filter(this::exists).toList());
    assertEquals(List.of(NoticeCode.FILES_MISSING), host.noticeCodes());
    assertContains(host.notices().get(0).text(), "failure 1");

    host.storageNs += TimeUnit.SECONDS.toNanos(1);
    deleted.doWork();

    assertTrue(names.stream().allMatch(this::exists));
    assertEquals(List.of(NoticeCode.FILES_DELETED), host.noticeCodes());
  }

  @Test
  void shouldWarnOfALostSegment() {
    host.onJournalCall = (method, arguments) -> method.equals("lostSegment") ? Path.of("7") : null;

    deleted.doWork();

    assertEquals(List.of(NoticeCode.FILES_MISSING), host.noticeCodes());
  }
}
