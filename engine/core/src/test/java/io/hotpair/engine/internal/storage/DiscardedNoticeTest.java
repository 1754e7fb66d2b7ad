package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscardedNoticeTest {
  private static final List<String> RAISED = List.of("HISTORY_DISCARDED: Records are lost.");

  @TempDir private Path directory;

  private List<String> check(Notices notices) throws IOException {
    new DiscardedNotice(LocalDisk.INSTANCE, directory, notices).check();
    notices.tell(System.nanoTime());
    return notices.current().stream().map(Notice::text).toList();
  }

  @Test
  void shouldLastThroughRestartsUntilTheHistoryIsMovedAway() throws IOException {
    Path copy = directory.resolve("given-up/1");
    Path pending = Files.createFile(directory.resolve(AbandonedHistory.PENDING_NAME));
    Notices first = new Notices();
    new DiscardedNotice(LocalDisk.INSTANCE, directory, first).add(copy, "Records are lost.");
    assertEquals(RAISED, check(first));

    Files.createDirectories(copy);
    Files.delete(pending);
    Notices restarted = new Notices();
    assertEquals(RAISED, check(restarted));

    Files.move(copy, directory.resolve("examined"));
    assertEquals(List.of(), check(restarted));
    Files.createDirectories(copy); // a later repair uses the same number
    assertEquals(List.of(), check(restarted));
  }
}
